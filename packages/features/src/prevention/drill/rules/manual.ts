/** A drill that people carried out themselves. Perennial measures nothing, and compares their times with the targets. */

import { ticketNumber } from '@perennial/domain/desk/ticket/schema';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { isoInstant } from '@perennial/domain/time/schema';
import { z } from 'zod';
import type { DrillFinding, DrillResult, Targets } from '../rules.ts';

export const manualDrillBody = closed({
  outcome: z.enum(['passed', 'failed']).describe('Whether the backup restored and its data was right'),
  backup: text(300).describe('The backup that was restored'),
  evidence: text(4_000).describe('What was done and checked'),
  startedAt: isoInstant.describe('The assumed failure'),
  endedAt: isoInstant,
  recoveredTo: isoInstant
    .optional()
    .describe('The time of the newest data in the copy. Required if it passed'),
  ticket: ticketNumber.optional().describe('A drill request that has already drawn on the contract'),
})
  .refine(({ startedAt, endedAt }) => endedAt > startedAt, {
    path: ['endedAt'],
    ...rule('drill.endsBeforeStart'),
  })
  .refine(
    ({ outcome, startedAt, recoveredTo }) =>
      recoveredTo === undefined ? outcome === 'failed' : recoveredTo <= startedAt,
    {
      path: ['recoveredTo'],
      ...rule('drill.recoveredTo'),
    },
  );

export type ManualDrill = Omit<z.output<typeof manualDrillBody>, 'ticket'>;

export const manualResult = (manual: ManualDrill, { rpo, rto }: Targets): DrillResult => {
  const { outcome, backup, startedAt, endedAt, recoveredTo } = manual;
  const stated = { backup, declaredAt: startedAt, recoveredTo, readOnlyVerified: false };
  if (outcome === 'failed' || recoveredTo === undefined)
    return { ...stated, outcome: 'failed', findings: ['stepFailed'] };
  const rpoMs = startedAt - recoveredTo;
  const rtoMs = endedAt - startedAt;
  const findings: DrillFinding[] = [];
  if (rpoMs > rpo.ms) findings.push('rpoMissed');
  if (rtoMs > rto.ms) findings.push('rtoMissed');
  return { ...stated, outcome: findings.length > 0 ? 'failed' : 'passed', findings, rpoMs, rtoMs };
};
