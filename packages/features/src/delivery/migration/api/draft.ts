import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import { draftFromMapping } from '@perennial/domain/delivery/migration/draft/from-mapping';
import { selectTables } from '@perennial/domain/delivery/migration/draft/select';
import { withSuggestedEncodings } from '@perennial/domain/delivery/migration/draft/text-settings';
import { identifier } from '@perennial/domain/delivery/migration/plan/expression-schema';
import { planFile } from '@perennial/domain/delivery/migration/plan/schema';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { selectionOf } from '@perennial/domain/delivery/migration/target/selection';
import { type FieldFault, invalid } from '@perennial/domain/errors';
import { type Message, messageOf, msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { tag } from './find.ts';
import { askWorker } from './job.ts';

const { name, site, source, target } = planFile.shape;
// Each `*` multiplies the time of a failed match.
const patterns = z
  .array(
    z
      .string()
      .max(100)
      .regex(/^[^*]*(\*[^*]*){0,3}$/),
  )
  .max(100)
  .default([]);
const body = z.strictObject({
  name: name.optional(),
  site,
  source,
  target,
  include: patterns.describe('Source tables to migrate; `*` and `?` are wildcards. Default: all'),
  exclude: patterns,
  createTarget: z.boolean().default(false).describe('The migration creates the target’s tables'),
  appRole: identifier.optional().describe('The application’s role in the target, whose grants are drafted'),
  loadOnly: z.boolean().default(false),
  notInService: z
    .boolean()
    .default(false)
    .describe('Nobody works in the target yet, so one approval covers all trial loads. Implies `loadOnly`'),
  mapping: z
    .string()
    .min(1)
    .max(1_000_000)
    .optional()
    .describe('A reusable mapping, or another customer’s plan, as YAML or JSON text'),
  parameters: z
    .record(z.string().max(100), z.string().max(200))
    .optional()
    .describe('Values of the mapping’s parameters'),
});

const refuse = (path: string, message: Message) => invalid([{ path, code: 'empty', ...message }]);

const inMappingFile = (fault: FieldFault): FieldFault =>
  fault.code === 'parameter'
    ? fault
    : {
        path: '/mapping',
        code: fault.code,
        ...msg('mapping.fileFault', {
          line: fault.line ?? 1,
          why: msg('list.labelled', { name: fault.path || '/', cause: messageOf(fault) }),
        }),
      };

/** The usual cause of an empty side is that its tables are in another schema. */
const requireTables = (side: 'source' | 'target', { tables, elsewhere = [] }: SchemaInfo): void => {
  if (tables.length > 0) return;
  if (elsewhere.length > 0)
    throw refuse(`/${side}/schema`, msg('migration.draftOtherSchemas', { schemas: elsewhere }));
  throw refuse(
    `/${side}/connection`,
    msg(side === 'source' ? 'migration.draftEmptySource' : 'migration.draftEmptyTarget'),
  );
};

export const draftRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/migrations/draft',
    permission: 'migration.plan',
    summary: 'Draft a migration plan from both databases',
    description: 'Neither database is changed. Comments in the plan mark what was guessed and what is open.',
    tag,
    body,
    keyed: true,
    statuses: { 200: 'The plan as YAML', 503: 'No worker, or a database is unavailable' },
    response: z.object({ text: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const key = idempotencyKey(c);
      // A retry joins the jobs that the first attempt began.
      const about = (asks: object) => ({ key: key && JSON.stringify([key, asks]) });
      const { include, exclude, createTarget, mapping, parameters, ...options } = await readBody();
      if (mapping && createTarget)
        throw invalid([{ path: '/createTarget', code: 'either', ...msg('mapping.noCreateTarget') }]);
      const ends = { source: options.source, target: options.target };
      const introspect = async (database: (typeof ends)['source' | 'target']): Promise<SchemaInfo> => {
        const asks = { database, ...(database === ends.target && { asTarget: true as const }) };
        const { answer } = await askWorker(deps, scope, { kind: 'introspect', asks }, about(asks));
        const { views = [], ...schema } = answer;
        return { ...schema, tables: [...schema.tables, ...views] };
      };
      const from = await introspect(ends.source);
      requireTables('source', from);
      const selected = selectTables(from, ends, { include, exclude });
      const [pattern] = selected.unmatched;
      if (pattern !== undefined)
        throw refuse(
          include.includes(pattern) ? '/include' : '/exclude',
          msg('migration.draftUnmatched', { pattern }),
        );
      if (selected.source.tables.length === 0) throw refuse('/exclude', msg('migration.draftNothingLeft'));
      const asks = {
        ...ends,
        source: withSuggestedEncodings(
          from.engine === 'mysql' ? { ...ends.source, kind: from.engine } : ends.source,
          from,
        ),
        ...selectionOf(selected.source),
      };
      const created = createTarget
        ? (await askWorker(deps, scope, { kind: 'draft-target', asks }, about(asks))).answer
        : undefined;
      const to = created?.target ?? (await introspect(ends.target));
      requireTables('target', to);
      const { timeZone } = ends.source;
      const settings = {
        ...options,
        timeZone,
        created,
        exclude: selected.exclude,
      };
      const drafted = mapping
        ? draftFromMapping(selected.source, to, settings, { text: mapping, parameters })
        : draftPlan(selected.source, to, settings);
      if ('faults' in drafted) throw invalid(drafted.faults.map(inMappingFile));
      return respond({ text: drafted.text });
    },
  });
};
