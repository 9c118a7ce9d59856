/** The files of a release that Perennial stores and delivers to sites. */
import { z } from 'zod';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { artefactLimits } from './rules.ts';

export const deliveredArtefact = closed({
  name: z
    .string()
    .max(200)
    .regex(/^[^./\\\p{Cc}][^/\\\p{Cc}]*(\/[^./\\\p{Cc}][^/\\\p{Cc}]*)*$/u, rule('release.artefactName')),
  sha256: z.string().regex(/^[0-9a-f]{64}$/, rule('input.sha256')),
  bytes: z.int().min(0).max(artefactLimits.bytes),
});
