import { z } from 'zod';
import { closed } from '../../../input/closed.ts';
import { rule } from '../../../input/rule.ts';

const script = z.string().trim().min(1).max(2_000);

export const writerSettings = closed({
  builtIn: z.boolean().optional().describe('Hold other database accounts and scheduled jobs'),
  detectApplication: z.boolean().optional().describe('Spare the accounts that the application may use'),
  endSessions: z.boolean().optional().describe('End the sessions that block a restore'),
  commands: z
    .array(
      closed({
        id: z.string().regex(/^[a-z0-9][a-z0-9-]{0,40}$/, rule('input.idDashes')),
        hold: script,
        release: script,
      }),
    )
    .max(9)
    .optional(),
});
