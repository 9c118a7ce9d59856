/** Handles one request of a survey in this process: the worker, or an agent. */
import { connectionParts } from '@perennial/domain/delivery/site-data/connection-parts';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type {
  Findings,
  FoundItem,
  SurveyAnswer,
  SurveyRequest,
} from '@perennial/domain/delivery/site-survey/schema';
import type { Query } from '../data/catalogue.ts';
import { listObjects } from '../data/objects.ts';
import { type Database, withQuery } from '../data/session.ts';
import type { UpgradeTarget } from '../ports.ts';
import { surveyHost } from './host.ts';
import { surveyServer } from './server.ts';
import { readWriters } from './writers.ts';

export type SurveyedSite = Pick<UpgradeTarget, 'journal'> & { database: () => Promise<Database | undefined> };

const timeoutMs = 40_000;

/** These differ from site to site without anybody having added them, except for a sequence that belongs to no table. */
const incidental = ['grant', 'counter'];

const surveyObjects = async (query: Query, engine: DatabaseEngine): Promise<Findings> => {
  const { objects, unknown, hiddenTypes } = await listObjects(query, engine);
  const hidesNames = hiddenTypes.some((type) => !incidental.includes(type));
  return {
    items: objects
      .filter(({ type, parent }) => !incidental.includes(type) || (type === 'counter' && !parent))
      .map(({ type, name }) => ({ kind: 'objects', name, detail: type })),
    unknown: hidesNames ? [{ kind: 'objects', needs: unknown.join(', ') }] : [],
  };
};

/** Backups and holds use this account. Its address may be valid only on the site's machine, so only its login is taken. */
const asBackupAccount = (database: Database, backupUrl = ''): Database => {
  const [url, backup] = [URL.parse(database.url), URL.parse(backupUrl)];
  if (!url || !backup?.username) return database;
  url.username = backup.username;
  url.password = backup.password;
  return { ...database, url: url.href };
};

/** The hold spares the account of the site's connection too. */
const sparing = ({ url }: Database, { items, unknown }: Findings): Findings => {
  const { PERENNIAL_DB_USER: user } = connectionParts(url);
  const isOwn = ({ kind, name }: FoundItem): boolean =>
    kind === 'accounts' && (name === user || name.startsWith(`${user}@`));
  return { items: items.map((item) => (isOwn(item) ? { ...item, obstacle: 'ownAccount' } : item)), unknown };
};

export const answerSurvey = async (
  { journal, database }: SurveyedSite,
  request: SurveyRequest,
  signal: AbortSignal,
): Promise<SurveyAnswer> => {
  const nothing: SurveyAnswer = { items: [], unknown: [] };
  if (request.part === 'host') return journal ? surveyHost(journal, request, signal) : nothing;
  const usual = await database();
  if (!usual) return nothing;
  const account = asBackupAccount(usual, journal?.env.BACKUP_DATABASE_URL);
  const limits = { timeoutMs, signal };
  switch (request.part) {
    case 'server':
      return withQuery(account, limits, surveyServer);
    case 'writers':
      return withQuery(account, limits, async (query, engine) =>
        sparing(usual, await readWriters(query, engine, request.databases)),
      );
    case 'objects':
      return withQuery(account, { ...limits, name: request.database }, surveyObjects);
  }
};
