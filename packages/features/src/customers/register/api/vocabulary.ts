/** The values that a coded field may have, and the names by which people call them. */

import { roleCode, standardRoles } from '@perennial/domain/customers/register/roles';
import { halfWidth } from '@perennial/domain/input/half-width';
import { plainName } from '@perennial/domain/input/nearest';
import { memberOf } from '@perennial/domain/input/salvage';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

export type Vocabulary = {
  codes: readonly string[];
  /** The codes that a text may mean: one if it is a code, more if several rows share the name. */
  find: (text: string) => readonly string[];
};

type Term = { code: string; names: readonly unknown[] };

const normalizedWord = (text: string): string => plainName(halfWidth(text));

/** A code wins over a name. */
export const vocabularyOf = (terms: readonly Term[]): Vocabulary => {
  const codes = new Set(terms.map(({ code }) => code));
  const byName = new Map<string, Set<string>>();
  for (const { code, names } of terms)
    for (const name of names)
      if (typeof name === 'string')
        byName.set(normalizedWord(name), (byName.get(normalizedWord(name)) ?? new Set<string>()).add(code));
  return {
    codes: [...codes],
    find: (text) => {
      const code = [text, halfWidth(text).trim().toLowerCase()].find((one) => codes.has(one));
      return code === undefined ? [...(byName.get(normalizedWord(text)) ?? [])] : [code];
    },
  };
};

/** A bilingual name such as "仓储组 Warehouse" is also known by either half. */
export const termOf = (row: unknown): Term => {
  const name = memberOf(row, 'name');
  const halves = /^([^ -~]+) ([ -~]+)$/.exec(typeof name === 'string' ? name : '')?.slice(1) ?? [];
  return { code: String(memberOf(row, 'id')), names: [name, memberOf(row, 'nameZh'), ...halves] };
};

const rolesNamedIn = (value: unknown): string[] =>
  typeof value !== 'object' || value === null
    ? []
    : Object.entries(value).flatMap(([key, inner]) =>
        key === 'role' && typeof inner === 'string' ? [inner] : rolesNamedIn(inner),
      );

/** The product's roles, and those that the vendor's contracts escalate to. */
export const roleVocabulary = async (
  { contracts }: Pick<Store, 'contracts'>,
  scope: Scope,
): Promise<Vocabulary> => {
  const roles = [...standardRoles, ...rolesNamedIn(await contracts.list(scope)).map(roleCode)];
  const { codes, find } = vocabularyOf(roles.map((code) => ({ code, names: [code] })));
  return { codes, find: (text) => find(roleCode(text)) };
};
