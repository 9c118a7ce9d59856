import type { GuessKind, GuessOutcome } from '@perennial/domain/desk/ticket/context/rules';
import type { Collections } from '../../core/collections.ts';

export type GuessCount = { kind: GuessKind; outcome: GuessOutcome; tickets: number };

export const countGuesses = (rows: Collections, tenant: string, since: number): Promise<GuessCount[]> => {
  const guesses = [
    { $match: { tenant, openedAt: { $gte: since }, 'record.guesses': { $exists: true } } },
    { $project: { guess: { $objectToArray: '$record.guesses' } } },
  ];
  return rows.tickets
    .aggregate<GuessCount>([
      ...guesses,
      { $unionWith: { coll: rows.archive.collectionName, pipeline: guesses } },
      { $unwind: '$guess' },
      { $group: { _id: '$guess', tickets: { $sum: 1 } } },
      { $replaceWith: { kind: '$_id.k', outcome: '$_id.v', tickets: '$tickets' } },
    ])
    .toArray();
};
