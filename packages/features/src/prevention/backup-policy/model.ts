/** A site's backup policy, the settings of its drills, and the evidence that it sends. */

import { duration } from '@perennial/domain/contracts/contract/duration/schema';
import { registerId } from '@perennial/domain/customers/register/id';
import { databaseEngines } from '@perennial/domain/delivery/site-data/rules';
import { closed } from '@perennial/domain/input/closed';
import { notWindowsPath } from '@perennial/domain/input/not-windows';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { isoInstant } from '@perennial/domain/time/schema';
import { z } from 'zod';

const name = z.string().regex(/^\w[\w.-]{0,62}$/, rule('recovery.name'));
/** These characters need no quoting in PostgreSQL's or pgBackRest's configuration. */
const path = (max: number) => notWindowsPath.max(max).regex(/^(\/\w[\w.-]*)+$/, rule('recovery.path'));
export const sqlText = text(10_000).regex(/^[^\0]*$/);

export const hasUniqueIds = (items: readonly { id: string }[]): boolean =>
  new Set(items.map(({ id }) => id)).size === items.length;

/** Absolute, or relative to the site's folder. */
const pattern = notWindowsPath
  .min(1)
  .max(500)
  .regex(/^[^\0\n]*$/);
const archives = z.union([pattern, z.array(pattern).max(20)]).optional();
const engine = z.enum(databaseEngines).optional().describe("Default: the product's, or postgresql");

const restore = z.discriminatedUnion('kind', [
  closed({
    kind: z.enum(['pg_dump', 'mysqldump']),
    files: pattern.describe('A shell pattern. The newest match is restored'),
    attachments: archives.describe('Patterns of tar archives'),
  }),
  closed({
    kind: z.literal('built-in'),
    engine,
    folder: pattern.optional().describe("Holds the site's built-in backups"),
  }),
  closed({
    kind: z.literal('script'),
    engine,
    run: sqlText.describe('Loads the backup into the empty scratch database'),
  }),
]);

export const drillSettings = closed({
  restore: restore
    .optional()
    .describe('Default: pgBackRest if the policy has a stanza, otherwise as the product file says'),
  attachments: archives.describe('Patterns of the tar archives that accompany a pgBackRest backup'),
  configInclude: z
    .union([path(200), z.literal(false)])
    .optional()
    .describe('Default: `conf.d` beside `config`'),
  config: path(200)
    .default('/etc/pgbackrest.conf')
    .describe('Only its `repo*` and `process-max` options are used'),
  repository: z.int().min(1).max(256).default(1),
  // The socket is below it, and a socket's path has at most 107 bytes.
  scratch: path(64).describe('An existing folder with room for the database'),
  binaries: path(200).optional().describe('The folder of the database server’s programs'),
  runAs: name.optional().describe('A system user that can read the repository and cannot write to it'),
  database: name.optional(),
  superuser: name.default('postgres'),
  libraries: z.array(name).max(10).optional().describe('What the data needs in `shared_preload_libraries`'),
  heartbeat: closed({
    query: sqlText.describe('Returns the time of the newest heartbeat'),
    every: duration,
  }).optional(),
  checks: z
    .array(
      closed({
        id: registerId,
        name: text(200),
        query: sqlText.describe('Returns true if the data is right'),
      }),
    )
    .min(1)
    .max(30)
    .refine(hasUniqueIds, rule('recovery.duplicateId'))
    .optional(),
  limitMinutes: z.int().min(1).max(1_440).default(480).describe('The scratch server never lives longer'),
  idleSeconds: z
    .int()
    .min(2)
    .max(3_600)
    .default(300)
    .describe('It is removed after this time without a step'),
});
export type DrillSettings = z.output<typeof drillSettings>;

/** What a product file may set for the drills of all its sites. */
export const drillDefaults = drillSettings.pick({
  restore: true,
  binaries: true,
  runAs: true,
  database: true,
  libraries: true,
  heartbeat: true,
  checks: true,
});

export const policyShape = {
  rpo: duration,
  rto: duration,
  maxBackupAge: duration
    .optional()
    .describe('Default: the RPO. Longer where WAL is archived between backups'),
  retentionDays: z.int().min(1).max(36_500).optional(),
  encrypted: z.boolean().default(true),
  stanza: name.optional().describe('Of pgBackRest'),
  repositories: z
    .record(z.string().regex(/^\d{1,3}$/), z.union([duration, z.literal(false)]))
    .optional()
    .describe("By pgBackRest's number of a repository: its own `maxBackupAge`, or `false` to leave it out"),
  drillEveryDays: z.int().min(1).max(731).default(92),
  drill: drillSettings.optional(),
};
export type PolicySettings = z.output<z.ZodObject<typeof policyShape>>;

export const plainReport = closed({
  status: z.enum(['ok', 'failed']),
  finishedAt: isoInstant,
  id: text(100).optional(),
  encrypted: z.boolean().optional(),
  oldestKeptAt: isoInstant.optional().describe('When the oldest backup that is still kept was made'),
  detail: z.string().trim().max(2_000).optional(),
});

const cipher = z.string().max(40).optional();
const status = z.object({ code: z.int(), message: z.string().optional() });
const database = z.object({ 'repo-key': z.int().optional() }).optional();

/** The output of `pgbackrest info --output=json`. Times are epoch seconds. */
export const pgBackRestInfo = z.array(
  z.object({
    name: z.string().max(200),
    cipher,
    status,
    repo: z
      .array(z.object({ key: z.int(), cipher, status }))
      .max(256)
      .default([]),
    archive: z.array(z.object({ id: text(40), database, max: text(40).nullish() })).optional(),
    backup: z
      .array(
        z.object({
          label: text(100),
          database,
          archive: z.object({ stop: text(40).nullish() }).nullish(),
          error: z.boolean().nullish(),
          timestamp: z.object({ stop: z.int().min(0) }),
        }),
      )
      .default([]),
  }),
);
