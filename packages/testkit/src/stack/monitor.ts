/**
 * Watches what the driver sends: a transaction that writes business rows also writes their audit event, and no such
 * row is written outside of one. One that writes reference data renews its version. What needs no
 * audit event is listed here with its reason.
 */
import type { Rows } from '@perennial/store/core/rows';

type Collection = keyof Rows;

/** Collections that may be written without an audit event, in a transaction or outside. */
export const exempt: { readonly [name in Collection]?: string } = {
  archiveIndex: 'says nothing that the archive does not, and is made from it anew at any time',
  searchIndexes: 'derived from tickets and articles, and rebuilt from them at any time',
  searchSegments: 'as searchIndexes',
  referenceVersions: 'says only that reference data has changed',
  searchArticles: 'a copy of the published text, written with the audited change of the article',
  inboxMarks: 'what one person has snoozed or read; changes no record, and expires',
  searchMisses: 'usage statistics that expire',
  storeInfo: 'describes the store itself and belongs to no tenant',
  keyHolders: 'which master keys each running process has; expires',
  counters: 'numbers are drawn outside the transaction that uses them; gaps are allowed',
  requests: 'remembers Idempotency-Keys for 30 days: says nothing that its ticket does not',
  suspects: 'the watchdog’s queue',
  stalls: 'the watchdog’s findings, which change no record',
  migrationIssues: 'outbox, as jobs: it follows from the run, and each ticket has its own trail',
  calls: 'what the phone system reported; a logged call is audited with its ticket',
  inbound: 'a queue: its ticket has its own trail, and what an agent decides is audited where it is done',
  pagings:
    'also the outbox of its workflow; its start, each attempt and its end are audited where they are written',
  sendSlots: 'counters of rate limits, which expire',
  kfChats: 'as sendSlots',
  kfSyncs: 'a queue: the messages that it fetches are in inbound',
  monitorResults: 'measurements, which expire',
  collectorRuns: 'measurements; the start of a run is audited where it is written',
  collectorOutputs: 'raw output, which expires and must stay out of the trail',
  monitorRollUps: 'as monitorResults',
  monitorStates: 'derived from monitorResults',
  monitoredSites: 'a queue, and a copy of the windows that are audited with the site',
  outages: 'derived from monitorStates; its ticket has its own trail',
  alerts: 'remembers the ticket of each alert, which has its own trail',
  drifts: 'remembers that a ticket was opened, which has its own trail',
  jobs: 'outbox: a job is queued with its subject, which has its own trail',
  protectionJobs: 'outbox, as jobs: it is queued with its drill or review, which has its own trail',
  agentTasks: 'a mailbox: what is run at a site is audited with its upgrade',
  invariantRows: 'explains a difference; the fingerprint that decides is in the audited record',
  siteSurveys: 'what was last seen at a site; an upgrade’s coverage is in its audited evidence',
  dataReadings: 'checksums of a site’s tables; the result of comparing them is in the audited record',
  siteClaims: 'a lock: what is done under it is audited with the upgrade of the site',
  deliveries: 'outbox; what a person does to one is audited where it is done',
  chunks: 'bytes nobody reaches before the audited row in attachments stands',
  runs: 'work list of a change: leases, rounds and attempts; its begin and its end are audited where they are written',
  erasureItems: 'the findings of a sweep; each decision is audited with its erasure',
  runItems: 'as runs; what becomes of each ticket is audited with the ticket',
  challenges: 'single use, gone after two minutes; the signature is what is audited',
  usedAnswers: 'single use, gone after ten minutes; the sign-in is what is audited',
  ceremonies: 'random challenges of somebody not known yet, single use; what they lead to is audited',
  audit: 'the trail itself',
};

const completed = ['record.attachmentNames', 'record.lastWriter', 'record.sources'];

/** Fields that may change without an audit event, where a collection's other ones may not. */
export const exemptFields: { readonly [name in Collection]?: { fields: readonly string[]; why: string } } = {
  healthChecks: { fields: ['dueAt'], why: 'the lease of its job, which is not part of the record' },
  contractYears: { fields: ['dueAt'], why: 'as healthChecks' },
  dashboards: { fields: ['dueAt'], why: 'as healthChecks' },
  assessments: { fields: ['dueAt'], why: 'as healthChecks' },
  annualReviews: { fields: ['dueAt'], why: 'as healthChecks' },
  customizations: { fields: ['dueAt'], why: 'as healthChecks' },
  articles: { fields: ['article.remindedAt'], why: 'the reminder is in the delivery log' },
  erasures: {
    fields: [
      'round',
      'step',
      'after',
      'dueAt',
      'attempts',
      'error',
      'kept',
      'accounts',
      'blocked',
      'ownAddresses',
      'byText',
    ],
    why: 'how far it has come; what a page takes away has its event, and so has who asked and confirmed',
  },
  changeNotices: {
    fields: ['state', 'dueAt', 'attempts', 'error'],
    why: 'leases and attempts; what becomes of a notice is audited with it',
  },
  channels: {
    fields: [
      'okAt',
      'failedAt',
      'failingSince',
      'error',
      'errorCode',
      'errorParams',
      'cursor',
      'holder',
      'heldUntil',
    ],
    why: 'the health, position and lease of a listener',
  },
  monitors: {
    fields: ['dueAt', 'lease', 'tracker', 'last', 'lastFailure', 'beat', 'usualPath'],
    why: 'its lease and its latest results',
  },
  attachments: {
    fields: ['claimedAt', 'ticket', 'erased'],
    why: 'they only guide the purge, which is audited',
  },
  sourceUploads: { fields: ['file.received'], why: 'progress between the events of its start and its end' },
  sealKeys: { fields: ['signedSize'], why: 'a lock against signing during a rotation' },
  events: { fields: ['unindexed'], why: 'whether the search index has the event' },
  agents: { fields: ['seenAt', 'platform'], why: 'as sessions' },
  sessions: { fields: ['seenAt', 'idleMs'], why: 'the last activity, and a copy of the audited setting' },
  tickets: {
    fields: ['position', 'promises', ...completed],
    why: 'where live boards go on reading, set again right after the commit; and what follows from the clocks or the timeline',
  },
  archive: { fields: ['position', ...completed], why: 'as tickets' },
};

/**
 * What a workflow can write again at any time. A flush without news needs no event if its transaction has looked
 * at the trail, that is, at how far it has come; `drop` may be forgotten as a whole.
 */
export const readModels: { readonly [name in Collection]?: { drop: boolean; why: string } } = {
  tickets: { drop: true, why: 'the workflow is the truth of open tickets and flushes them again' },
  archive: { drop: false, why: 'a flush repeated after a lost answer may be what archives' },
  approvals: { drop: false, why: 'as archive' },
  migrations: { drop: true, why: 'as tickets' },
  upgrades: { drop: true, why: 'as tickets' },
  siteUpgrades: { drop: false, why: 'a planned site has no workflow that could write it again' },
};

/** As the driver's command monitoring gives it. */
export type Started = { commandName: string; command: { readonly [name: string]: unknown } };
export type Fault = {
  collections: string[];
  why: 'outside a transaction' | 'without its audit event' | 'without a new version';
};

/** What `store/platform/reference/cache.ts` holds. A transaction that writes to one of these must renew the version. */
const referenceData: readonly string[] = [
  'registers',
  'contracts',
  'grants',
  'training',
  'keys',
  'channels',
  'senderLinks',
  'ticketRules',
  'erasures',
] satisfies Collection[];

const isObject = (value: unknown): value is { [name: string]: unknown } =>
  typeof value === 'object' && value !== null;

/** Whether an update touches only fields that need no event. */
const isQuiet = (name: string, command: Started['command']): boolean => {
  const quiet = Object.entries(exemptFields).find(([collection]) => collection === name)?.[1];
  if (!quiet || !Array.isArray(command.updates) || command.updates.length === 0) return false;
  return command.updates.every(
    ({ u }: { u: unknown }) =>
      isObject(u) &&
      ('$set' in u || '$unset' in u) &&
      Object.entries(u).every(
        ([operator, fields]) =>
          ['$set', '$unset'].includes(operator) &&
          isObject(fields) &&
          Object.keys(fields).every((field) => quiet.fields.includes(field)),
      ),
  );
};

const isReadModel = (name: string): boolean => Object.hasOwn(readModels, name);
const mayDrop = (name: string): boolean =>
  Object.entries(readModels).some(([model, { drop }]) => model === name && drop);

const writes = new Set(['insert', 'update', 'delete', 'findAndModify', 'bulkWrite']);

export const createMonitor = () => {
  const faults: Fault[] = [];
  const open = new Map<string, { written: Set<string>; looked: boolean }>();
  const transactionOf = (id: string) => {
    const found = open.get(id) ?? { written: new Set<string>(), looked: false };
    open.set(id, found);
    return found;
  };
  const judged = (names: Iterable<string>): string[] =>
    [...names].filter((name) => !Object.hasOwn(exempt, name)).sort();
  const started = ({ commandName, command }: Started): void => {
    // Retryable writes carry a txnNumber too; only a transaction says `autocommit: false`.
    const inside = command.autocommit === false;
    const id = JSON.stringify([command.lsid, command.txnNumber]);
    if (writes.has(commandName)) {
      const name = String(command[commandName]);
      if (isQuiet(name, command)) return;
      if (inside) transactionOf(id).written.add(name);
      else if (commandName === 'delete' && mayDrop(name)) return;
      else if (judged([name]).length > 0) faults.push({ collections: [name], why: 'outside a transaction' });
      return;
    }
    if (commandName === 'find' && inside && command.find === 'audit') transactionOf(id).looked = true;
    if (commandName !== 'commitTransaction' && commandName !== 'abortTransaction') return;
    const { written: names, looked } = transactionOf(id);
    open.delete(id);
    const changed = referenceData.filter((name) => names.has(name));
    if (commandName === 'commitTransaction' && changed.length > 0 && !names.has('referenceVersions'))
      faults.push({ collections: changed, why: 'without a new version' });
    const business = judged(names).filter((name) => !looked || !isReadModel(name));
    if (commandName === 'commitTransaction' && business.length > 0 && !names.has('audit'))
      faults.push({ collections: business, why: 'without its audit event' });
  };
  return { started, faults };
};
