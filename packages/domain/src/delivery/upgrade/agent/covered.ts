/** A task's lists of databases, files and links are not signed, so the agent checks them against the plan and its own file. */
import { connectionParts } from '../../site-data/connection-parts.ts';
import type { Cover } from '../../site-data/rules.ts';
import { forDatabase } from '../../site-survey/databases.ts';
import { matches } from '../data/names.ts';
import type { SitePart } from '../plan/hash.ts';
import { bindingOf, isPlanned } from './authorize.ts';
import type { AgentConfig } from './schema.ts';
import type { AgentWork } from './task.ts';

type Settings = Pick<AgentConfig, 'env' | 'secrets' | 'checks' | 'cover'>;

const namesIn = (work: AgentWork): Required<Cover> => {
  const env = isPlanned(work) ? bindingOf(work).env : undefined;
  const call = work.kind === 'tool' ? work.call : undefined;
  const lines = (variable: string): string[] => env?.[variable]?.split('\n') ?? [];
  return {
    databases: call?.tool === 'tables' && call.database ? [call.database] : lines('PERENNIAL_DATABASES'),
    files: call?.tool === 'files' ? (call.files ?? []) : lines('PERENNIAL_FILES'),
    links: lines('PERENNIAL_LINKS'),
  };
};

const ownDatabase = ({ env, secrets, checks }: Settings): string | undefined => {
  const {
    DATABASE_URL = checks?.database,
    PGDATABASE,
    MYSQL_DATABASE,
  }: Record<string, string> = { ...env, ...secrets };
  return connectionParts(DATABASE_URL).PERENNIAL_DB_NAME || (PGDATABASE ?? MYSQL_DATABASE);
};

/** `*` must not lead out of the folder that a pattern starts in. */
const fits = (pattern: string, name: string): boolean =>
  name === pattern ||
  (matches(pattern, name) && !name.includes('../') && name.startsWith('/') === pattern.startsWith('/'));

/** Returns why the task is refused, or undefined if it may run. */
export const refusalOfNames = (
  work: AgentWork,
  { data }: Partial<SitePart>,
  settings: Settings,
): string | undefined => {
  const names = namesIn(work);
  const own = ownDatabase(settings) ?? names.databases[0] ?? '';
  for (const kind of ['databases', 'files', 'links'] as const) {
    const declared = [...(data?.cover?.[kind] ?? []), ...(settings.cover?.[kind] ?? [])];
    const patterns = kind === 'databases' ? [own, ...forDatabase(declared, own)] : declared;
    const foreign = names[kind].find((name) => !patterns.some((pattern) => fits(pattern, name)));
    if (foreign !== undefined)
      return `${foreign} is not in cover.${kind} of the signed plan or the agent's file`;
  }
  return undefined;
};
