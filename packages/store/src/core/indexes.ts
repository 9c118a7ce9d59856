/** The indexes of each collection. */

import { withdrawalActor } from '@perennial/domain/desk/ticket-import/rules';
import { perRecordType } from '@perennial/domain/platform/record/layout';
import type { mongo } from 'mongoose';
import { indexesOf } from '../platform/record/row.ts';
import { hasCode } from './bulk-client.ts';
import type { Rows } from './rows.ts';

type Index = [
  Record<string, 1 | -1>,
  { partialFilterExpression?: object; sparse?: boolean; unique?: boolean; expireAfterSeconds?: number }?,
];

const indexNotFound = 27;

/** For `leaseRowsFairly`. */
const fairQueue = { state: 1, tenant: 1, dueAt: 1, _id: 1 } as const;

/** For the watchdog, which reads all tenants. */
const openRows: Index = [{ open: 1, _id: 1 }];

/** For a site's history. */
const appliedFixes: Index = [
  { tenant: 1, site: 1, 'record.fix.appliedAt': -1 },
  { partialFilterExpression: { 'record.fix.appliedAt': { $exists: true } } },
];

const refiled: Index = [
  { tenant: 1, 'record.refiledAs': 1 },
  { partialFilterExpression: { 'record.refiledAs': { $exists: true } } },
];

/** The register rows in which `flag` is true. */
const flagged = (flag: string): Index => [
  { tenant: 1, register: 1, [flag]: 1, id: 1 },
  { partialFilterExpression: { [flag]: true } },
];

const rated = { partialFilterExpression: { 'event.data.rating': { $exists: true } } };

/** The daily purge deletes these records after their `expiresAt`. A TTL index would ignore a legal hold. */
export const purgedCollections = [
  'alerts',
  'calls',
  'chatTurns',
  'collectorOutputs',
  'diagnoses',
  'inbound',
  'invariantRows',
  'monitorResults',
  'monitorRollUps',
  'replyDrafts',
  'searchMisses',
] as const satisfies (keyof Rows)[];

const expiring: Index = [{ tenant: 1, expiresAt: 1 }];

/** Earlier releases had it on each of `purgedCollections`, and so have their backups. */
const ttlIndex = 'expiresAt_1';

export const isRetiredIndex = (collection: string, index: unknown): boolean =>
  index === ttlIndex && purgedCollections.some((name) => name === collection);

/** TTL indexes are only for keys, leases, counters and short-lived copies, never for records. */
const indexes: Record<keyof Rows, Index[]> = {
  storeInfo: [],
  counters: [],
  tickets: [
    [
      { tenant: 1, 'record.undelivered.since': 1 },
      { partialFilterExpression: { 'record.undelivered.since': { $exists: true } } },
    ],
    appliedFixes,
    refiled,
    [{ tenant: 1, state: 1, number: -1 }],
    [{ tenant: 1, number: -1 }],
    [{ tenant: 1, site: 1, number: -1 }],
    [{ tenant: 1, customer: 1, number: -1 }],
    [{ tenant: 1, position: 1 }],
    [{ tenant: 1, fingerprint: 1 }, { sparse: true }],
    [{ level: 1, 'record.nextDeadline': 1, _id: 1 }],
    [{ 'record.followUpOf': 1 }, { sparse: true }],
  ],
  archive: [
    appliedFixes,
    refiled,
    [
      { tenant: 1, 'record.requestType.no': 1, number: -1 },
      { partialFilterExpression: { 'record.requestType.no': { $exists: true } } },
    ],
    [
      { tenant: 1, 'record.fields.text': 1, number: -1 },
      { partialFilterExpression: { 'record.fields.text': { $exists: true } } },
    ],
    [{ tenant: 1, 'record.requester.name': 1 }],
    [{ tenant: 1, number: -1 }],
    [{ tenant: 1, openedAt: 1 }],
  ],
  archiveIndex: [[{ tenant: 1, page: 1 }]],
  events: [
    [{ tenant: 1, no: 1, seq: 1 }],
    [{ tenant: 1, 'event.at': 1 }, rated],
    [{ tenant: 1, customer: 1, 'event.at': 1 }, rated],
    [{ 'event.data.mentions': 1 }, { sparse: true }],
    [{ unindexed: 1 }, { sparse: true }],
    [
      { 'event.actor.id': 1, tenant: 1 },
      { partialFilterExpression: { 'event.actor.id': withdrawalActor.id } },
    ],
  ],
  requests: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  appliedCommands: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  stalls: [[{ obstacle: 1 }, { sparse: true }]],
  suspects: [[{ at: 1 }, { expireAfterSeconds: 86_400 }]],
  deliveries: [
    [{ state: 1, dueAt: 1 }],
    [fairQueue],
    [{ event: 1, dueAt: 1, _id: 1 }, { partialFilterExpression: { state: 'queued' } }],
    [{ tenant: 1, ticket: 1 }],
    [{ tenant: 1, state: 1 }],
    [{ tenant: 1, createdAt: -1 }],
  ],
  registers: [
    [{ tenant: 1, register: 1, id: 1 }],
    [{ tenant: 1, register: 1, customer: 1, id: 1 }],
    [{ site: 1 }, { sparse: true }],
    flagged('row.notificationsHeld'),
    flagged('row.staging'),
  ],
  contracts: [[{ tenant: 1, customer: 1 }], [{ tenant: 1, id: 1, version: -1 }]],
  calendars: [[{ tenant: 1, id: 1, version: -1 }]],
  holidays: [[{ tenant: 1, set: 1 }]],
  runs: [[{ state: 1, dueAt: 1 }], [{ tenant: 1, createdAt: -1 }]],
  runItems: [[{ state: 1, dueAt: 1 }], [{ tenant: 1, run: 1, rank: 1 }]],
  entitlements: [],
  holdings: [[{ tenant: 1, contract: 1, service: 1, period: 1 }], [{ tenant: 1, 'past.contract': 1 }]],
  recalculations: [[{ tenant: 1, 'record.contract': 1 }]],
  concessions: [[{ tenant: 1, 'record.contract': 1 }]],
  openings: [],
  accountChanges: [[{ tenant: 1, 'change.person': 1 }]],
  breaches: [[{ tenant: 1, contract: 1, year: 1 }], [{ tenant: 1, ticket: 1 }]],
  credits: [[{ tenant: 1, contract: 1, year: 1 }], [{ tenant: 1, customer: 1 }]],
  approvals: [openRows, [{ tenant: 1, open: 1, position: 1 }], [{ tenant: 1, subject: 1, gate: 1 }]],
  migrations: [
    openRows,
    [{ tenant: 1, site: 1 }],
    [{ tenant: 1, open: 1, position: -1 }],
    [{ tenant: 1, position: -1 }],
  ],
  migrationPlans: [[{ tenant: 1 }]],
  migrationJobs: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  migrationIssues: [[{ tenant: 1, no: 1 }], [{ state: 1, dueAt: 1 }]],
  migrationMeasured: [[{ tenant: 1, no: 1 }]],
  migrationReports: [],
  upgrades: [openRows, [{ tenant: 1, open: 1, position: -1 }], [{ tenant: 1, position: -1 }]],
  upgradePlans: [[{ tenant: 1 }]],
  upgradeWarnings: [[{ tenant: 1, no: 1 }]],
  siteUpgrades: [openRows, [{ tenant: 1, upgrade: 1, position: 1 }], [{ tenant: 1, site: 1 }]],
  invariantRows: [[{ tenant: 1 }], expiring],
  siteSurveys: [[{ 'tenant': 1, 'home.server': 1 }], [{ tenant: 1, release: 1, staging: -1, at: -1 }]],
  dataReadings: [],
  siteClaims: [],
  siteEvidence: [[{ tenant: 1, upgrade: 1, site: 1 }]],
  quarterlyReports: [[{ 'review.state': 1 }, { sparse: true }]],
  articles: [
    [{ tenant: 1, 'article.updatedAt': -1, _id: -1 }],
    [{ 'request.key': 1 }, { unique: true, sparse: true }],
  ],
  revisions: [[{ tenant: 1, no: 1, 'revision.number': -1 }]],
  chatTurns: [
    [{ tenant: 1, 'turn.chat': 1, 'turn.seq': -1 }],
    [{ tenant: 1, customer: 1, 'turn.at': -1 }],
    expiring,
  ],
  collectorRuns: [[{ tenant: 1, site: 1, number: -1 }], [{ tenant: 1, tickets: 1 }]],
  collectorOutputs: [[{ tenant: 1, run: 1 }], expiring],
  diagnoses: [
    [{ tenant: 1, customer: 1, 'diagnosis.at': -1 }],
    [{ tenant: 1, 'diagnosis.inbound': 1 }],
    expiring,
  ],
  articleVotes: [[{ tenant: 1, no: 1 }]],
  ledgerEntries: [[{ tenant: 1, customer: 1, 'entry.seq': 1 }]],
  inboxMarks: [[{ tenant: 1, person: 1 }], [{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  replyDrafts: [[{ tenant: 1, no: 1 }], expiring],
  searchMisses: [[{ tenant: 1, by: 1, at: -1 }], expiring],
  artefacts: [],
  sourceUploads: [[{ tenant: 1, _id: 1 }]],
  releases: [[{ tenant: 1 }]],
  changeRecords: [
    [{ tenant: 1, position: -1 }],
    [{ remindAt: 1 }, { sparse: true }],
    [{ of: 1 }, { sparse: true }],
  ],
  changeNotices: [[{ tenant: 1, number: -1 }], [{ tenant: 1, subject: 1 }], [{ state: 1, dueAt: 1 }]],
  pagings: [[{ state: 1, dueAt: 1 }], [{ 'tenant': 1, 'subject.id': 1 }]],
  sendSlots: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  kfChats: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  kfSyncs: [],
  drifts: [[{ tenant: 1 }]],
  alerts: [
    [{ tenant: 1, site: 1, fingerprint: 1 }],
    [{ tenant: 1, site: 1, receivedAt: 1 }],
    [{ tenant: 1, no: 1 }],
    expiring,
  ],
  agents: [[{ tenant: 1 }]],
  ...perRecordType(indexesOf),
  oversightReviews: [[{ tenant: 1, report: 1 }]],
  agentTasks: [[{ tenant: 1, agent: 1, state: 1 }], [{ forgetAt: 1 }, { expireAfterSeconds: 0 }]],
  challenges: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  signatures: [[{ tenant: 1, approval: 1 }]],
  auditGrants: [[{ tenant: 1, person: 1 }]],
  securityEvents: [[{ tenant: 1, state: 1, _id: -1 }]],
  keys: [[{ tenant: 1 }], [{ 'tenant': 1, 'key.person': 1 }]],
  dataKeys: [[{ tenant: 1 }]],
  logins: [[{ email: 1 }, { unique: true }], [{ tenant: 1, person: 1 }]],
  sessions: [
    [{ tenant: 1, person: 1 }],
    [{ tenant: 1, account: 1 }],
    [{ forgetAt: 1 }, { expireAfterSeconds: 0 }],
  ],
  grants: [[{ tenant: 1, person: 1 }], [{ 'tenant': 1, 'grant.customer': 1 }]],
  grantLocks: [],
  training: [[{ tenant: 1, person: 1 }]],
  links: [],
  identityProviders: [[{ tenant: 1 }]],
  externalIdentities: [[{ tenant: 1, account: 1 }]],
  usedAnswers: [[{ forgetAt: 1 }, { expireAfterSeconds: 0 }]],
  passkeys: [[{ tenant: 1, person: 1 }]],
  ceremonies: [[{ expiresAt: 1 }, { expireAfterSeconds: 0 }]],
  erasureItems: [[{ tenant: 1, person: 1, record: 1, id: 1 }]],
  erasures: [[{ state: 1, dueAt: 1 }], [{ openTickets: 1 }, { sparse: true }]],
  monitors: [
    [{ tenant: 1, site: 1 }],
    [{ dueAt: 1 }, { sparse: true }],
    [{ tokenHash: 1 }, { sparse: true }],
  ],
  monitorTemplates: [[{ tenant: 1 }]],
  monitorResults: [expiring],
  monitorRollUps: [expiring],
  monitorStates: [[{ tenant: 1, site: 1, monitor: 1, to: 1 }]],
  monitoredSites: [[{ 'review.dueAt': 1 }, { sparse: true }]],
  outages: [[{ 'tenant': 1, 'outage.site': 1, 'outage.to': 1 }]],
  jobs: [
    [{ state: 1, dueAt: 1 }],
    [{ state: 1, tenant: 1, priority: 1, dueAt: 1, _id: 1 }],
    [{ kind: 1, state: 1, createdAt: 1 }],
  ],
  protectionJobs: [[{ kind: 1, dueAt: 1 }]],
  checkSets: [[{ 'tenant': 1, 'set.site': 1, 'set.version': -1 }]],
  calls: [[{ 'tenant': 1, 'call.startedAt': -1 }], expiring],
  channels: [[{ tenant: 1 }]],
  inbound: [
    [{ state: 1, dueAt: 1 }],
    [{ 'tenant': 1, 'message.receivedAt': -1, '_id': -1 }],
    [{ 'tenant': 1, 'senderKey': 1, 'message.receivedAt': 1 }],
    [{ tenant: 1, externalKey: 1 }],
    [{ 'tenant': 1, 'message.ticket': 1, 'message.receivedAt': 1 }],
    [{ 'message.pagedAt': 1 }, { sparse: true }],
    expiring,
  ],
  senderLinks: [[{ tenant: 1 }]],
  secrets: [[{ tenant: 1 }]],
  attachments: [[{ tenant: 1 }], [{ objectKey: 1 }, { sparse: true }]],
  retention: [],
  chunks: [],
  audit: [
    [{ tenant: 1, stream: 1, seq: 1 }],
    [{ unsealed: 1 }, { sparse: true }],
    [{ place: 1 }, { sparse: true }],
    [{ signed: 1 }, { sparse: true }],
  ],
  importedTickets: [[{ tenant: 1, 'import.id': 1, no: 1 }]],
  searchIndexes: [],
  searchSegments: [[{ tenant: 1, rev: 1 }]],
  searchArticles: [[{ tenant: 1, tickets: 1 }]],
  referenceVersions: [],
  logs: [],
  tiles: [[{ tenant: 1, index: 1 }]],
  keyHolders: [[{ seenAt: 1 }, { expireAfterSeconds: 600 }]],
  sealKeys: [],
};

/** The name that MongoDB gives an index by default. */
const nameOf = ([keys]: Index): string => Object.entries(keys).flat().join('_');

export const collectionNames = async (db: mongo.Db): Promise<Set<string>> =>
  new Set((await db.listCollections({}, { nameOnly: true }).toArray()).map(({ name }) => name));

/** Returns what `ensureCollections` would create, as `collection` or `collection.index`. The keys of `only` select collections. */
export const missingIndexes = async (db: mongo.Db, only?: object): Promise<string[]> => {
  const present = await collectionNames(db);
  const missing = Object.entries(indexes).map(async ([collection, wanted]) => {
    if (only && !(collection in only)) return [];
    if (!present.has(collection)) return [collection];
    const found = new Set((await db.collection(collection).indexes()).map(({ name }) => name));
    return wanted.map(nameOf).flatMap((name) => (found.has(name) ? [] : [`${collection}.${name}`]));
  });
  return (await Promise.all(missing)).flat();
};

export const dropIndexIfPresent = (
  collection: Pick<mongo.Collection, 'dropIndex'>,
  name: string,
): Promise<unknown> =>
  collection.dropIndex(name).catch((error: unknown) => {
    if (!hasCode(error, indexNotFound)) throw error;
  });

/** Creates collections and indexes; repeating it changes nothing. Needs a client without a socket timeout. */
export const ensureCollections = async (db: mongo.Db): Promise<void> => {
  const present = await collectionNames(db);
  await Promise.all(
    Object.entries(indexes).map(async ([name, wanted]) => {
      if (wanted.length > 0)
        await db.collection(name).createIndexes(wanted.map(([key, options]) => ({ key, ...options })));
      else if (!present.has(name)) await db.createCollection(name);
    }),
  );
  for (const name of purgedCollections) await dropIndexIfPresent(db.collection(name), ttlIndex);
};
