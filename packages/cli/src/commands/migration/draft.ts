/** `migrate init`: a worker describes both databases or drafts the target, and the plan is drafted here. */

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { type CliFailure, usage } from '@perennial/cli-kit/failure';
import { decode, invalidFile, localFaults, readDocument } from '@perennial/cli-kit/files/read';
import { writeOut } from '@perennial/cli-kit/files/write';
import { t } from '@perennial/cli-kit/language';
import { draftPlan } from '@perennial/domain/delivery/migration/draft/draft';
import { draftFromMapping, type MappingFile } from '@perennial/domain/delivery/migration/draft/from-mapping';
import { selectTables } from '@perennial/domain/delivery/migration/draft/select';
import { withSuggestedEncodings } from '@perennial/domain/delivery/migration/draft/text-settings';
import type { ConnectionName, Encoding, Source } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileKind } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { selectionOf } from '@perennial/domain/delivery/migration/target/selection';
import { nearest } from '@perennial/domain/input/nearest';
import { uploadFiles } from './uploads.ts';

type Options = Record<Side, string> &
  Partial<
    Record<
      'sourceSchema' | 'targetSchema' | 'timeZone' | 'site' | 'name' | 'appRole' | 'out' | 'mapping',
      string
    >
  > &
  Partial<Record<'pair' | 'param' | 'include' | 'exclude', string[]>> &
  Partial<Record<'createTarget' | 'loadOnly' | 'notInService' | 'replace', true>> & {
    kind: Source['kind'];
    encoding?: Encoding;
  };
type Side = 'source' | 'target';

/** Commander's own error would repeat the value, which may be a credential. */
const connectionOf = (text: string, side: Side): ConnectionName => {
  const [, kind, name] = /^(secret|env|upload):([A-Za-z0-9_][A-Za-z0-9._-]{0,62})$/.exec(text) ?? [];
  if (name === undefined) throw usage(t('migration.connectionFormat', { side }));
  return kind === 'env' || kind === 'upload' ? `${kind}:${name}` : `secret:${name}`;
};

/** Uploads a local file or folder under a new name, so that it cannot change the files of another plan. */
const sourceOf = async (
  cli: Cli,
  { source, kind }: Options,
): Promise<Pick<Source, 'kind' | 'connection'>> => {
  if (source === '' || !existsSync(resolve(cli.cwd, source)))
    return { kind, connection: connectionOf(source, 'source') };
  const upload = `files-${randomUUID().slice(0, 8)}`;
  const uploaded = await uploadFiles(cli, upload, [source]);
  return { kind: isFileKind(kind) ? kind : uploaded.kind, connection: `upload:${upload}` };
};

const unknownTable = (message: string, name: string, { tables }: SchemaInfo): CliFailure => {
  const names = tables.map((table) => table.name);
  const suggestion = nearest(name, names);
  if (suggestion !== undefined) return usage(message, t('usage.suggestion', { suggestion }));
  return names.length > 12
    ? usage(message)
    : usage(message, t('option.choices', { choices: names.join(', ') }));
};

/** Maps target tables to source tables, from pairs such as `cust=customer`. */
const pairsOf = (pairs: string[], from: SchemaInfo, to: SchemaInfo): Map<string, string> => {
  const existing = (side: Side, schema: SchemaInfo, name: string): string => {
    if (schema.tables.some((table) => table.name === name)) return name;
    throw unknownTable(t('migration.pairUnknown', { side, name }), name, schema);
  };
  return new Map(
    pairs.map((pair) => {
      const [source, target, ...rest] = pair.split('=');
      if (!source || !target || rest.length > 0) throw usage(t('migration.pairFormat', { pair }));
      return [existing('target', to, target), existing('source', from, source)];
    }),
  );
};

/** The usual cause of an empty side is that its tables are in another schema. */
const requireTables = (
  side: Side,
  schema: string | undefined,
  { tables, engine, elsewhere = [] }: SchemaInfo,
): void => {
  if (tables.length > 0) return;
  if (engine === 'files') throw usage(t('migration.noFiles'));
  const [first] = elsewhere;
  throw usage(
    schema === undefined ? t('migration.noTables', { side }) : t('migration.noTablesIn', { side, schema }),
    first === undefined
      ? t('migration.createTables', { side })
      : t('migration.otherSchemas', { side, first, schemas: elsewhere.join(', ') }),
  );
};

const mappingOf = async (
  cli: Cli,
  { mapping, param = [], pair, createTarget }: Options,
): Promise<MappingFile | undefined> => {
  const parameters = param.map((one) => {
    const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(one) ?? [];
    if (name === undefined || mapping === undefined) throw usage(t('migration.paramFormat'));
    return [name, value] as const;
  });
  if (mapping === undefined) return undefined;
  if (pair || createTarget)
    throw usage(t('usage.conflict', { name: '--mapping', other: pair ? '--pair' : '--create-target' }));
  return {
    text: decode((await readDocument(cli, mapping)).bytes),
    parameters: Object.fromEntries(parameters),
  };
};

export const draft = async (cli: Cli, options: Options): Promise<void> => {
  const { encoding, timeZone, sourceSchema, targetSchema, site, name, out, createTarget } = options;
  const { pair = [], include = [], exclude = [], loadOnly = false } = options;
  if (out !== undefined && !options.replace && existsSync(resolve(cli.cwd, out)))
    throw usage(t('migration.fileExists', { out }));
  const target = {
    connection: connectionOf(options.target, 'target'),
    ...(targetSchema !== undefined && { schema: targetSchema }),
  };
  if (createTarget && pair.length > 0)
    throw usage(t('usage.conflict', { name: '--pair', other: '--create-target' }));
  const mapping = await mappingOf(cli, options);
  const { kind, connection } = await sourceOf(cli, options);
  const source = {
    connection,
    ...(encoding && { encoding }),
    ...(sourceSchema !== undefined && !isFileKind(kind) && { schema: sourceSchema }),
  };
  const ends = { source: { kind, ...source }, target: { kind: 'postgres' as const, ...target } };

  // Each request needs its own idempotency key, even if the user gave one.
  const introspect = async (body: Partial<typeof ends>): Promise<SchemaInfo> => {
    const reply = await cli.intake.post('/v1/migrations/introspect', { body, idempotencyKey: randomUUID() });
    const { views = [], ...schema } = reply.body;
    return { ...schema, tables: [...schema.tables, ...views] };
  };

  const from = await introspect({ source: ends.source });
  requireTables('source', sourceSchema, from);
  const selected = selectTables(from, { source: ends.source }, { include, exclude });
  const [pattern] = selected.unmatched;
  if (pattern !== undefined) throw unknownTable(t('migration.patternUnmatched', { pattern }), pattern, from);
  if (selected.source.tables.length === 0) throw usage(t('migration.nothingSelected'));

  const body = {
    ...ends,
    source: withSuggestedEncodings(ends.source, from),
    ...selectionOf(selected.source),
  };
  const created =
    createTarget &&
    (await cli.intake.post('/v1/migrations/draft-target', { body, idempotencyKey: randomUUID() })).body;
  const to = created?.target ?? (await introspect({ target: ends.target }));
  requireTables('target', targetSchema, to);

  const pairs = pairsOf(pair, selected.source, to);
  const settings = {
    created,
    exclude: selected.exclude,
    loadOnly,
    notInService: options.notInService,
    source,
    target,
    timeZone,
    site,
    name,
    pairs,
    appRole: options.appRole,
  };
  const drafted = mapping
    ? draftFromMapping(selected.source, to, settings, mapping)
    : draftPlan(selected.source, to, settings);
  if ('faults' in drafted)
    throw invalidFile(cli, options.mapping ?? '', await localFaults(cli, drafted.faults));
  const { plan, text } = drafted;
  if (out === undefined) cli.printResult(plan, () => text);
  else await writeOut(cli, out, text);
};
