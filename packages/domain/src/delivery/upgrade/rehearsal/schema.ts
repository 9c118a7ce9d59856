import { z } from 'zod';
import { registerId } from '../../../customers/register/id.ts';
import { closed } from '../../../input/closed.ts';
import { milliseconds } from '../../../input/milliseconds.ts';
import { rule } from '../../../input/rule.ts';

export const rehearsal = closed({
  site: registerId,
  scratch: z.boolean().optional(),
  waived: z.boolean().optional(),
  stepMs: milliseconds.optional(),
});

const relativePath = z
  .string()
  .max(200)
  .refine(
    (path) => path.split('/').every((part) => /^(?!\.{1,2}$)[^\0\n]+$/.test(part)),
    rule('scratch.relativePath'),
  );

const keptVariable = z
  .string()
  .regex(
    /^(?!PG|MYSQL|MARIADB|BACKUP_|PERENNIAL_|(DATABASE_URL|PORT|HOME)$)[A-Za-z_]\w{0,99}$/,
    rule('scratch.keptVariable'),
  );

/** The part of a product file that says how to run a second instance beside a live one. */
export const scratchSettings = closed({
  copy: z
    .array(relativePath)
    .max(50)
    .describe("The application's files and folders, relative to the site's folder"),
  setup: z.string().trim().min(1).max(5_000).optional().describe('Configures the copy before it is started'),
  share: z.array(relativePath).max(50).optional().describe('Patterns of links that may lead out of the copy'),
  keep: z.array(keptVariable).max(50).optional().describe("The site's variables that the copy gets too"),
});
export type ScratchSettings = z.output<typeof scratchSettings>;

/** The variables of a running copy. The site writes them, so they may name only its own loopback ports. */
export const readyFile = z
  .object({
    PERENNIAL_SCRATCH: z.string().regex(/^\/.*\/perennial-scratch-\w{6}\/site$/),
    PERENNIAL_KEPT: z.string(),
    PORT: z.string().regex(/^[23]\d{4}$/),
    DATABASE_URL: z
      .string()
      .regex(/^(postgresql|mysql):\/\/[\w.%-]+:\w+@127\.0\.0\.1:[23]\d{4}\/[\w.%-]+$/)
      .optional(),
  })
  .catchall(z.string());
