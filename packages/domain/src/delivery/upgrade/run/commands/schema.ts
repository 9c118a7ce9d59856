/** HTTP bodies of upgrade commands. `replan` has its own route because it uploads a plan. */

import { z } from 'zod';
import { causedBy } from '../../../../contracts/entitlement/schema.ts';
import { text } from '../../../../input/text.ts';
import { reasonText } from '../../../../platform/reason/schema.ts';

const note = text(1_000).optional();

export const upgradeBodies = {
  start: z.strictObject({}),
  pause: z.strictObject({ reason: reasonText }),
  resume: z.strictObject({ note }),
  abort: z.strictObject({ reason: reasonText }),
  retry: z.strictObject({ note }),
  accept: z.strictObject({ finding: text(400), reason: reasonText }),
  rollback: z.strictObject({
    wave: z.int().min(1).max(1_000).optional().describe('Default: every wave that has begun'),
    reason: reasonText,
    causedBy,
    now: z.boolean().optional().describe('Do not wait for the sites’ maintenance windows'),
  }),
};
export type PostedUpgradeCommand = keyof typeof upgradeBodies;
