import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { hint } from '@perennial/domain/input/nearest';
import type { Patterns } from '@perennial/domain/migration/draft/select';
import type { Jobs } from '@perennial/domain/migration/job/rules';
import {
  type ConnectionName,
  type Encoding,
  encodings,
  type Source,
} from '@perennial/domain/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/migration/schema-info/rules';
import type { DraftedTarget } from '@perennial/domain/migration/target/rules';
import { type Command, Option } from 'commander';
import { call, type GlobalFlags, globalFlags } from '../../call.ts';
import { usage } from '../../failure.ts';
import type { Io } from '../../io.ts';
import { writeOut } from '../file/write.ts';

type Flags = {
  source: string;
  target: string;
  kind: 'postgres' | 'mysql' | 'files';
  sourceSchema?: string;
  targetSchema?: string;
  encoding?: Encoding;
  timeZone?: string;
  site?: string;
  name?: string;
  pair: string[];
  include: string[];
  exclude: string[];
  loadOnly?: boolean;
  createTarget?: boolean;
  out?: string;
  replace?: boolean;
};

/** What was typed is not repeated, as the parser of options would: it may be the credential. */
const connectionOf = (text: string, option: string): ConnectionName => {
  const [, kind, name] = /^(secret|env):([A-Za-z0-9_][A-Za-z0-9._-]{0,62})$/.exec(text) ?? [];
  if (name === undefined)
    throw usage(
      `${option}: name it as secret:NAME (see \`secret put\`) or env:NAME; no credential is taken here`,
    );
  return kind === 'env' ? `env:${name}` : `secret:${name}`;
};

/** `cust=customer`: the target's table and the source's. */
const pairsOf = (pairs: string[], from: SchemaInfo, to: SchemaInfo): Map<string, string> => {
  const named = (side: 'source' | 'target', { tables }: SchemaInfo, name: string): string => {
    const names = tables.map((table) => table.name);
    if (names.includes(name)) return name;
    throw usage(`--pair: the ${side} has no table "${name}"${hint(name, names)}`);
  };
  return new Map(
    pairs.map((pair) => {
      const [old = '', fresh = '', more] = pair.split('=');
      if (old === '' || fresh === '' || more !== undefined)
        throw usage(`--pair ${pair}: write the old table, = and the new one: cust=customer`);
      return [named('target', to, fresh), named('source', from, old)];
    }),
  );
};

/** Nothing can be drafted of a side that has no tables: mostly they lie in another schema. */
const demandTables = (side: 'source' | 'target', schema: string | undefined, info: SchemaInfo): void => {
  if (info.tables.length > 0) return;
  if (info.engine === 'files')
    throw usage(
      'the folder of the source holds no file that is read',
      'put .csv, .tsv, .txt, .dat, .bcp or .xlsx there',
    );
  const where = schema === undefined ? '' : ` in "${schema}"`;
  const [first, ...more] = info.elsewhere ?? [];
  throw usage(
    `the ${side} has no tables${where} that its user can see`,
    first === undefined
      ? `${side === 'target' ? 'add --create-target, ' : ''}create them, or grant its user the right to see them`
      : `there are some in ${[first, ...more].map((name) => `"${name}"`).join(', ')}: give --${side}-schema "${first}"`,
  );
};

const ask = async <T>(io: Io, flags: GlobalFlags, route: string, json: object): Promise<T> => {
  // Each database is a question of its own: a key that was given stands for one of them.
  const { idempotencyKey: _, ...own } = flags;
  const answer = await call(io, own, 'intake', { method: 'POST', path: `/v1/migrations/${route}`, json });
  return JSON.parse(answer.text);
};

const introspect = async (io: Io, flags: GlobalFlags, json: object): Promise<SchemaInfo> => {
  const { views = [], ...schema } = await ask<Jobs['introspect']['answers']>(io, flags, 'introspect', json);
  return { ...schema, tables: [...schema.tables, ...views] };
};

const select = async (from: SchemaInfo, source: Source, patterns: Patterns) => {
  const { selectTables } = await import('@perennial/domain/migration/draft/select');
  const selected = selectTables(from, { source }, patterns);
  const [unmatched] = selected.unmatched;
  const names = from.tables.map((table) => table.name);
  if (unmatched !== undefined)
    throw usage(
      `the pattern "${unmatched}" matches no table or sequence of the source${hint(unmatched, names)}`,
    );
  if (selected.source.tables.length === 0) throw usage('--include and --exclude leave no table to migrate');
  return selected;
};

/** A worker describes both databases, or drafts the target; the plan is drafted here. */
export const addMigrateInit = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('init')
    .description('a commented plan from two live databases; a worker that has their secrets looks into them')
    .requiredOption('--source <name>', 'secret:NAME or env:NAME of the source')
    .requiredOption('--target <name>', 'secret:NAME or env:NAME of the target')
    .addOption(
      new Option('--kind <kind>', 'of the source')
        .choices(['postgres', 'mysql', 'files'])
        .default('postgres'),
    )
    .option('--source-schema <name>', 'schema of the source; of MySQL the database')
    .option('--target-schema <name>', 'schema of the target')
    .addOption(new Option('--encoding <encoding>', 'of the source’s text').choices(encodings))
    .option('--time-zone <zone>', 'of times that carry none; default Asia/Shanghai')
    .option('--site <id>', 'site of the register')
    .option('--name <name>', 'of the plan')
    .option('--pair <old=new...>', 'tables that belong together, where their names do not say it', [])
    .option('--create-target', "also draft the target's schema, which the run then creates")
    .option('--include <pattern...>', 'migrate only these tables and sequences; * and ? are wildcards', [])
    .option('--exclude <pattern...>', 'leave these out, as in log_* or audit.*', [])
    .option('--load-only', 'end after the load, without a cutover; for master data')
    .option('--out <file>', 'write the plan there instead of printing it')
    .option('--replace', 'also where the file is there');
  command.action(async (typed: Flags) => {
    const flags = globalFlags(command);
    if (typed.out !== undefined && !typed.replace && existsSync(resolve(io.cwd, typed.out)))
      throw usage(`${typed.out} is there and may have been edited: name another file, or add --replace`);
    const { kind, encoding, timeZone, sourceSchema, targetSchema, site, name, pair, out } = typed;
    const source = {
      connection: connectionOf(typed.source, '--source'),
      ...(encoding === undefined ? {} : { encoding }),
      ...(sourceSchema === undefined || kind === 'files' ? {} : { schema: sourceSchema }),
    };
    const target = {
      connection: connectionOf(typed.target, '--target'),
      ...(targetSchema === undefined ? {} : { schema: targetSchema }),
    };
    if (typed.createTarget && pair.length > 0)
      throw usage('--pair needs existing target tables, so it cannot be used with --create-target');
    const ends = { source: { kind, ...source }, target: { kind: 'postgres', ...target } };
    const from = await introspect(io, flags, { source: ends.source });
    demandTables('source', sourceSchema, from);
    const selected = await select(from, ends.source, typed);
    const { selectionOf } = await import('@perennial/domain/migration/target/selection');
    const created = typed.createTarget
      ? await ask<DraftedTarget>(io, flags, 'draft-target', { ...ends, ...selectionOf(selected.source) })
      : undefined;
    const to = created?.target ?? (await introspect(io, flags, { target: ends.target }));
    demandTables('target', targetSchema, to);
    const { draftPlan } = await import('@perennial/domain/migration/draft/draft');
    const { plan, text } = draftPlan(selected.source, to, {
      ...(created && { created }),
      exclude: selected.exclude,
      loadOnly: typed.loadOnly === true,
      source,
      target,
      ...(timeZone === undefined ? {} : { timeZone }),
      ...(site === undefined ? {} : { site }),
      ...(name === undefined ? {} : { name }),
      pairs: pairsOf(pair, selected.source, to),
    });
    if (out !== undefined) await writeOut(io, flags, out, text);
    else io.out(flags.json ? `${JSON.stringify(plan)}\n` : text);
  });
};
