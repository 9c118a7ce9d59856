/** What an erasure does to each collection: a new one does not compile before somebody has said what holds there. */

import { erasedText, type RetainedKind } from '@perennial/domain/erasure/rules';
import { holds, scrub } from '@perennial/domain/erasure/scrub';
import { isPersonalChannel } from '@perennial/domain/notice/channel';
import { fieldValue, type RecordType, type StoredRecord } from '@perennial/domain/record/define';
import { perRecordType, type RecordCollection } from '@perennial/domain/record/layout';
import { registers } from '@perennial/domain/register/schema';
import type { Rows } from '../core/collections.ts';
import type { RecordRow } from '../record/row.ts';
import { markFilesOfEvents, markFilesOfMessages } from './files.ts';
import type { Work } from './work.ts';

type Mine = Pick<Work, 'terms' | 'pseudonym'> & { person: string };

export type Treatment<Row> =
  /** `sweep` returns the same row if the person is not in it; undefined removes it. `before` gets each page first. */
  | { sweep: (row: Row, mine: Mine) => unknown; before?: (page: Row[], work: Work) => Promise<void> }
  /** Stays, and is counted where it holds the person. */
  | { retain: RetainedKind; only?: (row: Row) => boolean }
  /** The rows that `only` selects stay, and the others are swept. */
  | { retain: RetainedKind; only: (row: Row) => boolean; sweep: (row: Row, mine: Mine) => unknown }
  /** Not swept, and why. */
  | { none: string };

const texts = { sweep: (row: object, { terms, pseudonym }: Mine) => scrub(row, terms, pseudonym) };

const ids = { none: 'ids, numbers and hashes' };

type Event = Rows['events']['event'];

/** What the person wrote goes as a whole; what others did stays, without the person in it. */
const withoutAuthor = (event: Event, person: string): Event => {
  const { name, ...actor } = event.actor;
  if (actor.id !== person) return event;
  const wrote = event.kind === 'message-received' && event.data.text !== erasedText;
  if (name === undefined && !wrote) return event;
  const { attachments: _, original: __, ...data } = event.data;
  return { ...event, actor, ...(wrote ? { data: { ...data, text: erasedText } } : {}) };
};

const ofEvent = {
  sweep: (row: { event: Event }, { person, terms, pseudonym }: Mine) => {
    const event = withoutAuthor(row.event, person);
    return scrub(event === row.event ? row : { ...row, event }, terms, pseudonym);
  },
};

/** Deletes unsent deliveries to the person. A sent one loses its address and text. */
const ofDelivery = {
  sweep: (row: Rows['deliveries'], { person, terms, pseudonym }: Mine) => {
    const { address, payload, letter, lastError, fallbacks = [], tried: _, ...fact } = row;
    const isTheirs = [row, ...fallbacks].some((route) => terms.isOne(route.address));
    const theirs = isPersonalChannel(row.channel) && (row.recipient === person || isTheirs);
    if (!theirs) return scrub(row, terms, pseudonym);
    if (row.state !== 'sent') return undefined;
    if (address === '' && payload.text === '') return row;
    return { ...fact, address: '', payload: { subject: '', text: '' } };
  },
};

const isSentBy = (
  { message: { from, sender } }: Rows['inbound'],
  person: string,
  terms: Work['terms'],
): boolean => (sender?.person ?? from.identity?.person) === person || terms.isOne(from.address);

/** The person's own messages keep only what recognises a repeat. */
const ofInbound = {
  before: (page: Rows['inbound'][], work: Work) =>
    markFilesOfMessages(
      page.filter((row) => isSentBy(row, work.row.person, work.terms)),
      work,
    ),
  sweep: (row: Rows['inbound'], { person, terms, pseudonym }: Mine) => {
    if (!isSentBy(row, person, terms)) return scrub(row, terms, pseudonym);
    const { tenant, id, channel, receivedAt, ticket, outcome } = row.message;
    const emptied = {
      externalId: '',
      from: { address: '', verified: false },
      text: erasedText,
      attachments: [],
    };
    const end = { outcome: row.state === 'done' ? outcome : 'ignored', ...(ticket && { ticket }) };
    return { ...row, state: 'done', message: { tenant, id, channel, receivedAt, ...emptied, ...end } };
  },
};

/** The person's own transcripts are deleted. */
const ofChatTurn = {
  sweep: (row: Partial<Rows['chatTurns']>, { person, terms, pseudonym }: Mine) => {
    const { person: its, address, email, phone } = row.turn?.user ?? {};
    const theirs = its === person || [address, email, phone].some((one) => one && terms.isOne(one));
    return theirs ? undefined : scrub(row, terms, pseudonym);
  },
};

/** Another person of the same name keeps it. */
export const isOthers = (
  { register, id }: Pick<Rows['registers'], 'register' | 'id'>,
  person: string,
): boolean => register === 'people' && id !== person;

/** What a register would refuse stays as it is, and is named among what remains: a person has to rewrite it. */
const ofRegister = {
  sweep: (row: Rows['registers'], { terms, pseudonym, person }: Mine) => {
    if (isOthers(row, person)) return row;
    const clean = scrub(row.row, terms, pseudonym);
    const known = Object.entries(registers).find(([name]) => name === row.register)?.[1];
    return clean === row.row || !known?.safeParse(clean).success ? row : { ...row, row: clean };
  },
};

/** An open one is written again by its workflow. */
const ofApproval = {
  sweep: (row: Rows['approvals'], { terms, pseudonym }: Mine) =>
    row.open ? row : scrub(row, terms, pseudonym),
};

/** A pending change must stay as its signer sees it. */
const ofConcession = {
  sweep: (row: Rows['concessions'], { terms, pseudonym }: Mine) =>
    row.record.state === 'pending' ? row : scrub(row, terms, pseudonym),
};

/** As approvals. */
const ofMigration = {
  sweep: (row: Rows['migrations'], { terms, pseudonym }: Mine) =>
    row.open ? row : scrub(row, terms, pseudonym),
};

/** As approvals. */
const ofUpgrade = {
  sweep: (row: Rows['upgrades'] | Rows['siteUpgrades'], { terms, pseudonym }: Mine) =>
    row.open ? row : scrub(row, terms, pseudonym),
};

/** The plan itself is what was signed and has to keep its hash; its author's text beside it does not. */
const ofPlan = {
  sweep: (row: Rows['migrationPlans'], { terms, pseudonym }: Mine) => {
    const { plan, ...told } = row;
    const clean = scrub(told, terms, pseudonym);
    return clean === told || typeof clean !== 'object' ? row : { ...clean, plan };
  },
};

const ofRecord = ({ name, erasure = {} }: RecordType): Treatment<RecordRow> => {
  const { none, signedIn, without } = erasure;
  if (none) return { none };
  const sweep = (row: RecordRow, mine: Mine): unknown => {
    const record = row[name] as StoredRecord | undefined;
    const rest = record && without ? without(record, mine.person) : record;
    return texts.sweep(rest === record ? row : { ...row, [name]: rest }, mine);
  };
  const isSigned = (row: RecordRow): boolean =>
    signedIn?.some((state) => state === fieldValue(Object(row[name]), 'state')) ?? false;
  return signedIn ? { sweep, retain: 'signatures', only: isSigned } : { sweep };
};

export type Treatments = { readonly [N in keyof Rows]: Treatment<Rows[N]> };

export const treatmentsOf = (recordTypes: Record<RecordCollection, RecordType>): Treatments => ({
  storeInfo: ids,
  counters: ids,
  tickets: { none: 'open work: its workflow writes it again; swept in the archive, listed until then' },
  archive: texts,
  archiveIndex: ids,
  events: { ...ofEvent, before: markFilesOfEvents },
  requests: { none: 'a hash of the body, which goes by itself' },
  starts: { none: 'goes as soon as it is sent; its ticket or approval is open until then' },
  notices: ofEvent,
  deliveries: ofDelivery,
  registers: ofRegister,
  contracts: texts,
  calendars: texts,
  holidays: texts,
  runs: texts,
  runItems: texts,
  entitlements: ids,
  holdings: ids,
  recalculations: ids,
  breaches: ids,
  credits: texts,
  approvals: ofApproval,
  concessions: ofConcession,
  migrations: ofMigration,
  upgrades: ofUpgrade,
  upgradePlans: ofPlan,
  upgradeWarnings: texts,
  siteUpgrades: ofUpgrade,
  dataReadings: { none: 'checksums, and the names of tables and of files that a release changed' },
  siteClaims: ids,
  // Scrubbed rows would show up as differences.
  invariantRows: { sweep: (row, { terms }) => (holds(row, terms) ? undefined : row) },
  siteEvidence: texts,
  migrationPlans: ofPlan,
  migrationJobs: { none: 'sealed, and gone after a day' },
  migrationIssues: texts,
  migrationMeasured: texts,
  // A signed record, with the printed names of its signers.
  migrationReports: { retain: 'signatures' },
  quarterlyReports: {
    none: 'figures, numbers, and improvement actions with the printed names of their owners; it is sealed',
  },
  articles: texts,
  revisions: texts,
  articleVotes: ids,
  chatTurns: ofChatTurn,
  diagnoses: texts,
  inboxMarks: ids,
  searchMisses: {
    sweep: (row, { person, terms }) => (row.by === person || holds(row, terms) ? undefined : row),
  },
  artefacts: ids,
  sourceUploads: ids,
  releases: texts,
  changeRecords: texts,
  changeNotices: texts,
  drifts: ids,
  pagings: texts,
  appliedCommands: { none: 'ids of commands, gone within 30 days' },
  stalls: { none: 'ids of workflows' },
  suspects: { none: 'ids of workflows' },
  sendSlots: { none: 'hashes, gone within a day' },
  kfChats: { none: 'hashes and ids, gone within five days' },
  kfSyncs: ids,
  alerts: ids,
  ...perRecordType((_, collection) => ofRecord(recordTypes[collection])),
  oversightReviews: texts,
  agents: ids,
  agentTasks: { none: 'scripts of a plan and what they printed, gone within a day' },
  challenges: { retain: 'signature-challenges', only: ({ usedBy }) => usedBy !== undefined },
  signatures: { retain: 'signatures' },
  securityEvents: texts,
  auditGrants: texts,
  keys: texts,
  dataKeys: { none: 'keys, wrapped' },
  logins: { none: 'the person’s own are removed' },
  sessions: { none: 'the person’s own are removed' },
  grants: texts,
  accountChanges: ids,
  grantLocks: ids,
  training: texts,
  links: { none: 'the person’s own are removed' },
  passkeys: { none: 'the person’s own are removed' },
  ceremonies: { none: 'random, and gone within minutes' },
  identityProviders: { none: 'of organisations, not of persons' },
  externalIdentities: { none: 'hashes; the person’s own are removed' },
  usedAnswers: { none: 'hashes, gone within minutes' },
  erasures: { none: 'its reasons are swept with its end; its terms are forgotten then' },
  monitors: texts,
  monitorTemplates: texts,
  monitorResults: ids,
  monitorRollUps: ids,
  monitorStates: ids,
  monitoredSites: ids,
  outages: ids,
  jobs: ids,
  protectionJobs: ids,
  checkSets: { none: 'queries and scripts, which must keep their signed hash' },
  calls: { sweep: (row, { terms }) => (holds(row, terms) ? undefined : row) },
  channels: { none: 'settings of the vendor’s systems' },
  inbound: ofInbound,
  senderLinks: {
    sweep: (row, { person, terms }) =>
      holds(row, terms) || row.link.sender.person === person ? undefined : row,
  },
  secrets: { none: 'values are wrapped and never read here; names are not of persons' },
  attachments: texts,
  retention: texts,
  chunks: { none: 'bytes are not searched; the purge deletes the files of the person’s messages' },
  audit: { none: 'its personal values are a step of their own' },
  importedTickets: ids,
  searchIndexes: ids,
  searchSegments: { none: 'hashes of terms; the indexer rewrites them for every swept ticket and article' },
  searchQueue: ids,
  searchArticles: texts,
  logs: ids,
  tiles: ids,
  keyHolders: ids,
  sealKeys: { none: 'keys, wrapped' },
});
