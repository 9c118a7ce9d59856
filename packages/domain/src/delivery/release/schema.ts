/** A release as its vendor writes it. What spans several fields is in check.ts. */

import { z } from 'zod';
import { productId, registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { halfWidth } from '../../input/half-width.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { affects } from '../distribution/schema.ts';
import { mayChange } from '../site-data/schema.ts';
import { releaseKinds } from './rules.ts';
import { range, version } from './versions.ts';

/** A plain text, or one language alone, serves both languages. */
export const both = (max: number) =>
  z.preprocess(
    (value) => (typeof value === 'string' ? { en: value } : value),
    closed({ zh: text(max).optional(), en: text(max).optional() })
      .refine(({ zh, en }) => zh ?? en, {
        path: ['en'],
        params: { code: 'missing' },
        ...rule('release.oneLanguage'),
      })
      .transform(({ zh = '', en = '' }) => ({ zh: zh || en, en: en || zh })),
  );
const sha256 = z.string().regex(/^[0-9a-f]{64}$/, rule('input.sha256'));
/** `t1024` and `1024` are `T-1024`. */
const fixedTicket = z
  .string(rule('ticket.numberFormat'))
  .overwrite((no) =>
    halfWidth(no)
      .trim()
      .replace(/^#?(?:t-?)?(?=\d)/i, 'T-'),
  )
  .regex(/^T-\d{1,15}$/, rule('ticket.numberFormat'));
const list = <T extends z.ZodType>(of: T) => z.array(of).max(200).default([]);

export const releaseFile = closed({
  product: productId,
  version,
  kind: z.enum(releaseKinds),
  /** A draft may be written again, and cannot be installed. */
  state: z.enum(['draft', 'released']).default('released'),
  title: both(200),
  notes: both(20_000),
  from: range,
  platforms: list(closed({ name: registerId, range })),
  interfaces: list(closed({ name: text(60), range })),
  dependsOn: list(closed({ product: productId, range })),
  artefacts: list(closed({ name: text(300), sha256, bytes: z.int().nonnegative().optional() })),
  sbom: closed({ format: z.enum(['cyclonedx', 'spdx']), sha256 }).optional(),
  migrations: list(closed({ id: registerId, title: text(200), reversible: z.boolean() })),
  mayChange: mayChange
    .optional()
    .describe('The tables, rows, columns, objects and files that installing it may change.'),
  knownIssues: list(closed({ id: registerId, title: text(300), workaround: text(2_000).optional() })),
  training: list(registerId),
  regulations: list(text(60)),
  modules: z
    .array(registerId)
    .max(200)
    .optional()
    .describe('The modules that it changes. Their articles are flagged for review.'),
  fixes: z
    .array(fixedTicket)
    .max(500)
    .optional()
    .describe('The tickets that it fixes. Their requesters are notified when their site gets it.'),
  affects: affects.optional(),
});
