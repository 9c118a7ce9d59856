import { countsAt } from '@perennial/domain/contracts/attainment/in-period';
import type { PromiseCount } from '@perennial/domain/contracts/attainment/rules';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';

type Promised = Omit<PromiseCount, 'count'>;

/** A ticket's promises as a word: many tickets share one, since a due instant matters only while its clock runs. */
export const promisesOf = ({ clocks }: Pick<TicketRecord, 'clocks'>): string =>
  JSON.stringify(
    allRounds(clocks).map(
      ({ level, kind, name: clock, state, dueAt }): Promised => ({
        level,
        kind,
        clock,
        state,
        dueAt: state === 'running' ? dueAt : null,
      }),
    ),
  );

export const readPromises = (word: string): Promised[] => JSON.parse(word);

const radix = 36;

/** When each of the promises was due, in their order; nothing for one that never had a due instant. */
export const duesOf = ({ clocks }: Pick<TicketRecord, 'clocks'>): string =>
  allRounds(clocks)
    .map((clock) => countsAt(clock)?.toString(radix) ?? '')
    .join(' ');

export const readDues = (word: string): (number | undefined)[] =>
  word.split(' ').map((due) => (due === '' ? undefined : Number.parseInt(due, radix)));
