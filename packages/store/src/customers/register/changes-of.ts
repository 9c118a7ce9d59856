import type { Change, JsonValue } from '@perennial/domain/platform/audit/rules';
import { canonicalize } from '../../core/canonicalize.ts';
import type { FieldChange } from './port.ts';

const json = (value: unknown): JsonValue => JSON.parse(JSON.stringify(value ?? null));

const isRecord = (value: JsonValue): boolean => typeof value === 'object' && !Array.isArray(value);

/** As `changesOf`, but down to the members of nested objects, under dotted names. Lists are compared whole. */
export const fieldChanges = (old: unknown, next: unknown): Omit<FieldChange, 'id'>[] =>
  changesOf(old, next).flatMap((change) => {
    const [field, before, after] = [change.path.slice(1), json(change.old), json(change.new)];
    return isRecord(before) && isRecord(after)
      ? fieldChanges(before, after).map((inner) => ({ ...inner, field: `${field}.${inner.field}` }))
      : [{ field, old: before, new: after }];
  });

/** Of two objects, each field that differs. */
export const changesOf = (old: unknown, next: unknown): Change[] => {
  const before = new Map(Object.entries(old ?? {}));
  const after = new Map(Object.entries(next ?? {}));
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((k) => canonicalize(before.get(k) ?? null) !== canonicalize(after.get(k) ?? null))
    .map((k) => ({ path: `/${k}`, old: json(before.get(k)), new: json(after.get(k)) }));
};
