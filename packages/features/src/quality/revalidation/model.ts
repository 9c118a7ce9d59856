import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { z } from 'zod';

const text = (max: number) => z.string().trim().min(1, rule('input.notEmpty')).max(max);

export const resultBody = closed({
  test: text(300).describe('`{requirement}/{test}`'),
  verdict: z.enum(['passed', 'failed']),
  observed: text(2_000),
  testSystem: text(200)
    .optional()
    .describe('Where it ran, if not at the site. A test that writes needs one.'),
  attachments: z
    .array(z.string().regex(/^[0-9a-f]{64}$/, rule('input.sha256')))
    .max(10)
    .default([]),
});

export const outcomeBody = closed({
  deviations: z.array(text(400)).min(1).max(1_000).describe('Their ids, or their numbers such as `D1`'),
  outcome: text(2_000).describe('The cause, and what was done about it'),
});

export const submitBody = closed({
  remark: text(2_000).optional().describe('Required if a test has no result'),
});

export const noBody = closed({});
