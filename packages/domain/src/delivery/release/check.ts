/** A release's file as a whole: its shape, and what its fields mean together. */

import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../errors.ts';
import { faultsOf } from '../../input/faults.ts';
import { duplicateFaults } from '../../input/pairs.ts';
import { itemsOf, memberOf } from '../../input/salvage.ts';
import type { Release } from './rules.ts';
import { releaseFile } from './schema.ts';

export type ReleaseCheck = { release: Release } | { errors: FieldFault[] };

/** What makes two items of a list the same. */
const keys = {
  platforms: 'name',
  interfaces: 'name',
  dependsOn: 'product',
  artefacts: 'name',
  migrations: 'id',
  knownIssues: 'id',
} as const;

const textIn = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

const repeated = (value: unknown): FieldFault[] => [
  ...Object.entries(keys).flatMap(([list, key]) =>
    duplicateFaults(
      itemsOf(memberOf(value, list)).map((item) => textIn(memberOf(item, key))),
      (i) => `/${list}/${i}/${key}`,
      (name) => msg('input.duplicateIn', { name, list }),
    ),
  ),
  ...['training', 'regulations', 'fixes'].flatMap((list) =>
    duplicateFaults(
      itemsOf(memberOf(value, list)).map(textIn),
      (i) => `/${list}/${i}`,
      (name) => msg('input.duplicateIn', { name, list }),
    ),
  ),
];

const ownDependency = (value: unknown): FieldFault[] =>
  itemsOf(memberOf(value, 'dependsOn')).flatMap((item, i) =>
    memberOf(item, 'product') !== undefined && memberOf(item, 'product') === memberOf(value, 'product')
      ? [
          {
            path: `/dependsOn/${i}/product`,
            code: 'self',
            ...msg('release.dependsOnItself'),
          },
        ]
      : [],
  );

/**
 * A release's file, already parsed from JSON or YAML: itself, or all of its faults at once, each with the JSON pointer of
 * the field, a stable code and the remedy in words.
 */
export const checkRelease = (value: unknown): ReleaseCheck => {
  const parsed = releaseFile.safeParse(value, { reportInput: true });
  const across = [...repeated(value), ...ownDependency(value)];
  if (parsed.success && across.length === 0) return { release: parsed.data };
  return { errors: [...(parsed.success ? [] : faultsOf(parsed.error)), ...across] };
};
