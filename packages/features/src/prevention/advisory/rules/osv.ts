/** Advisories in the Open Source Vulnerability format: https://ossf.github.io/osv-schema/. Unknown fields are dropped. */

import { rule } from '@perennial/domain/input/rule';
import { isoInstant } from '@perennial/domain/time/schema';
import { z } from 'zod';
import { severityOf } from './rating.ts';
import { worstSeverity } from './severity.ts';

/** Some databases write null for an empty list. */
const list = <T extends z.ZodType>(item: T) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);

const version = z.string().min(1).max(200);
const event = z
  .object({ introduced: version, fixed: version, last_affected: version, limit: version })
  .partial()
  .refine((one) => Object.keys(one).length === 1, rule('advisory.event'));

const range = z.object({
  type: z.string().max(40),
  events: z
    .array(event)
    .max(1_000)
    .refine((events) => events.some(({ introduced }) => introduced), rule('advisory.introduced')),
});

const rating = {
  severity: list(z.object({ score: z.string() })),
  database_specific: z.object({ severity: z.unknown().optional() }).nullish(),
  ecosystem_specific: z.object({ severity: z.unknown(), urgency: z.unknown() }).partial().nullish(),
};

const affected = z.object({
  package: z
    .object({
      ecosystem: z.string().min(1).max(200),
      name: z.string().min(1).max(500),
      purl: z.string().max(1_000).optional(),
    })
    .optional(),
  ranges: list(range),
  versions: list(z.string().max(200)),
  ...rating,
});
export type Affected = Pick<z.output<typeof affected>, 'package' | 'ranges' | 'versions'>;

export const osvAdvisory = z
  .object({
    id: z.string().regex(/^\w[\w.:-]{0,99}$/, rule('advisory.id')),
    modified: isoInstant,
    withdrawn: isoInstant.nullish(),
    aliases: list(z.string().min(1).max(100)),
    summary: z.string().nullish(),
    details: z.string().nullish(),
    affected: list(affected),
    ...rating,
  })
  .transform((osv) => ({
    id: osv.id,
    modifiedAt: osv.modified,
    withdrawnAt: osv.withdrawn ?? undefined,
    aliases: osv.aliases,
    summary: (osv.summary || osv.details || '').trim().slice(0, 300).toWellFormed(),
    severity: worstSeverity(
      [osv, ...osv.affected]
        .flatMap((one) => [
          ...one.severity.map(({ score }) => score),
          one.database_specific?.severity,
          one.ecosystem_specific?.severity,
          one.ecosystem_specific?.urgency,
        ])
        .map(severityOf),
    ),
    affected: osv.affected.map(
      ({ package: of, ranges, versions }): Affected => ({ package: of, ranges, versions }),
    ),
  }));
export type OsvAdvisory = z.output<typeof osvAdvisory>;

export const osvList = z.array(osvAdvisory).max(500);
