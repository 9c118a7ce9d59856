import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { duplicateFaults, pairFaults } from '../../../input/pairs.ts';
import { itemsOf, memberOf, membersOf, salvage } from '../../../input/salvage.ts';
import { clockFaults, readClock } from '../clock/check.ts';
import { levelFile } from './schema.ts';

const fields = levelFile.partial();

const ofLevel = (value: unknown, path: string): FieldFault[] => {
  const given = salvage(fields, value)?.given ?? new Set<string>();
  const clocks = itemsOf(memberOf(value, 'clocks')).map(readClock);
  return [
    ...pairFaults(given, path, 'updateEvery', '4h', 'at most one'),
    ...duplicateFaults(
      clocks.map((clock) => clock?.fields.name),
      (i) => `${path}/clocks/${i}/name`,
      (name) => msg('contract.duplicateClock', { name }),
    ),
    ...clocks.flatMap((clock, i) => (clock ? clockFaults(clock, `${path}/clocks/${i}`) : [])),
  ];
};

/** Rules across the fields of all levels; `value` is the file's `levels`, or those of a phase. */
export const levelFaults = (value: unknown, path: string): FieldFault[] =>
  membersOf(value).flatMap(([level, terms]) => ofLevel(terms, `${path}/${level}`));

/** The clock names a file speaks of. */
export const clockNamesIn = (value: unknown): string[] =>
  membersOf(value).flatMap(([, terms]) =>
    itemsOf(memberOf(terms, 'clocks')).flatMap((clock) => readClock(clock)?.fields.name ?? []),
  );

/** The places that use P4 in a file that does not define it. */
export const fourthLevelFaults = (file: unknown): FieldFault[] => {
  if (memberOf(memberOf(file, 'levels'), 'P4') !== undefined) return [];
  const inMatrix = membersOf(memberOf(file, 'matrix')).flatMap(([impact, row]) =>
    membersOf(row).flatMap(([urgency, level]) => (level === 'P4' ? `/matrix/${impact}/${urgency}` : [])),
  );
  const inPhases = itemsOf(memberOf(file, 'phases')).flatMap((phase, i) =>
    memberOf(memberOf(phase, 'levels'), 'P4') === undefined ? [] : `/phases/${i}/levels/P4`,
  );
  const inCredits = itemsOf(memberOf(memberOf(file, 'credits'), 'clauses')).flatMap((clause, i) =>
    itemsOf(memberOf(memberOf(clause, 'on'), 'levels')).includes('P4')
      ? `/credits/clauses/${i}/on/levels`
      : [],
  );
  return [...inMatrix, ...inPhases, ...inCredits].map((path) => ({
    path,
    code: 'unknown',
    ...msg('contract.noFourthLevel'),
  }));
};
