/** Carries out a tool call from this process: the worker, or an agent. */
import type { ToolCall, ToolResults } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import type { TableChecksums, TablesRequest } from '@perennial/domain/delivery/upgrade/data/schema';
import type { SitePart } from '@perennial/domain/delivery/upgrade/plan/hash';
import { isPermissionDenied } from '../../probe/sql.ts';
import { listFiles } from '../data/files.ts';
import { listObjects, pageOfObjects } from '../data/objects.ts';
import { stalePrograms } from '../data/programs.ts';
import { countRows } from '../data/row-counts.ts';
import { type Database, withQuery } from '../data/session.ts';
import { readTables } from '../data/tables.ts';
import { OrderRefused } from '../errors.ts';
import type { RunScript, UpgradeTarget } from '../ports.ts';
import { deliverPart } from './deliver.ts';
import { keepBackup } from './keep-backup.ts';
import { removeLeftover } from './remove.ts';

export type ToolSite = {
  plan: Pick<SitePart, 'data' | 'artefacts'>;
  planHash: string;
  target: Pick<UpgradeTarget, 'ask'>;
  /** The least privileged first. */
  databases: () => Promise<Database[]>;
};

/** Lower is better. A type that is hidden weighs more than a definition that cannot be read. */
const blindnessOf = ({ unreadable, schema }: TableChecksums): number =>
  unreadable.length + (schema ? schema.unknown.length + 2 * schema.hiddenTypes.length : 0);

/** A read-only role often may not read triggers, further databases, or the tables that a migration has just created. */
const readWithBestRole = async (
  databases: readonly Database[],
  read: (database: Database) => Promise<TableChecksums>,
): Promise<TableChecksums | undefined> => {
  let best: TableChecksums | undefined;
  for (const database of databases) {
    try {
      const page = await read(database);
      if (!best || blindnessOf(page) < blindnessOf(best) || best.unreadable.length > 0) best = page;
      if (blindnessOf(best) === 0) break;
    } catch (error) {
      // The result of an earlier role states what it lacks.
      if (!best && (database === databases.at(-1) || !isPermissionDenied(error))) throw error;
    }
  }
  return best;
};

const readDatabase = async (
  { databases, plan }: ToolSite,
  request: TablesRequest,
  run: RunScript,
  signal: AbortSignal,
): Promise<TableChecksums | undefined> => {
  const all = await databases();
  const { database: name, timeoutMs, after, removed } = request;
  if (!request.objects)
    return readWithBestRole(all, (one) => readTables(one, plan.data?.volatile, request, signal, run));
  // The owner comes first: it sees more, and its server is never a replica that lags.
  return readWithBestRole(all.toReversed(), async (one) =>
    pageOfObjects(
      await withQuery(one, { name, timeoutMs, signal }, removed ? stalePrograms(removed) : listObjects),
      after,
    ),
  );
};

/** `tables` is absent from the result if there is no database connection. */
export const runTool = async (
  site: ToolSite,
  call: ToolCall,
  signal: AbortSignal,
): Promise<Partial<ToolResults>> => {
  const { plan, planHash, target } = site;
  const run: RunScript = async (script, timeoutMs, input) => {
    const question = { script: `set -e\n${script}`, planHash, env: {}, timeoutMs, input };
    const { exitCode, output } = await target.ask(question, { signal });
    if (exitCode !== 0) throw new OrderRefused(`exit code ${exitCode}: ${output.trim().slice(-200)}`);
    return output.trim();
  };
  switch (call.tool) {
    case 'tables':
      return { tables: await readDatabase(site, call, run, signal) };
    case 'rows':
      return { rows: await countRows(run, call) };
    case 'files':
      return { files: await listFiles(run, plan.data ?? {}, call) };
    case 'keepBackup':
      return { keepBackup: await keepBackup(run, call) };
    case 'remove':
      return { remove: await removeLeftover(run, call) };
    case 'deliver': {
      const artefact = plan.artefacts?.find(({ name }) => name === call.name);
      if (!artefact) throw new OrderRefused(`${call.name} is not an artefact of the signed plan`);
      return { deliver: await deliverPart(run, planHash, artefact, call) };
    }
  }
};
