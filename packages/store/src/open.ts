/** The store: everything behind one connection. Nothing is read or written before the first call. */

import { channel } from 'node:diagnostics_channel';
import { calendarRepository } from './contracts/calendar/repository.ts';
import { changeNoticeRepository } from './contracts/change-notice/repository.ts';
import { concessionRepository } from './contracts/concession/repository.ts';
import { contractRepository } from './contracts/contract/repository.ts';
import { creditRepository } from './contracts/credit/repository.ts';
import { markTicket, pricedDraws } from './contracts/entitlement/mark-ticket.ts';
import { drawsOf, meterOf } from './contracts/entitlement/meter.ts';
import { entitlementRepository } from './contracts/entitlement/repository.ts';
import { holidayRepository } from './contracts/holiday/repository.ts';
import { openingRepository } from './contracts/opening/repository.ts';
import { quarterlyReportRepository } from './contracts/quarterly-report/repository.ts';
import { recalculationRepository } from './contracts/recalculation/repository.ts';
import { reportRepository } from './contracts/report/repository.ts';
import { abandonedTransactions } from './core/abandoned.ts';
import { openClient } from './core/client.ts';
import { collectionsOf } from './core/collections.ts';
import type { StoreContext } from './core/context.ts';
import { missingIndexes } from './core/indexes.ts';
import { guarded, unavailable } from './core/outage.ts';
import { transactor } from './core/transaction.ts';
import { registerRepository } from './customers/register/repository.ts';
import { agentRepository } from './delivery/agent/repository.ts';
import { agentTaskRepository } from './delivery/agent/tasks.ts';
import { changeRepository } from './delivery/change/repository.ts';
import { driftRepository } from './delivery/drift/repository.ts';
import { migrationRepository } from './delivery/migration/repository.ts';
import { migrationIssueRepository } from './delivery/migration-issue/repository.ts';
import { migrationJobRepository } from './delivery/migration-job/repository.ts';
import { migrationReportRepository } from './delivery/migration-report/repository.ts';
import { artefactRepository } from './delivery/release/artefacts.ts';
import { releaseRepository } from './delivery/release/repository.ts';
import { siteSurveyRepository } from './delivery/site/surveys.ts';
import { siteUpgradeRepository } from './delivery/site-upgrade/repository.ts';
import { sourceUploadRepository } from './delivery/source-upload/repository.ts';
import { upgradeRepository } from './delivery/upgrade/repository.ts';
import { alertRepository } from './desk/alert/repository.ts';
import { articleRepository } from './desk/article/repository.ts';
import { searchMissRepository } from './desk/article/search-misses.ts';
import { callRepository } from './desk/call/repository.ts';
import { channelRepository } from './desk/channel/repository.ts';
import { chatRepository } from './desk/chat/repository.ts';
import { digestRepository } from './desk/digest/repository.ts';
import { inboundRepository } from './desk/inbound/repository.ts';
import { senderRepository } from './desk/inbound/senders.ts';
import { pagingRepository } from './desk/paging/repository.ts';
import { replyDraftRepository } from './desk/reply-draft/repository.ts';
import { knownContracts } from './desk/ticket/known-contracts.ts';
import { ticketRepository } from './desk/ticket/repository.ts';
import type { TicketDeps } from './desk/ticket/ticket-deps.ts';
import { ticketImportRepository } from './desk/ticket-import/repository.ts';
import { wecomCallbackRepository } from './desk/wecom/callbacks.ts';
import { kfChatRepository } from './desk/wecom/kf-chats.ts';
import { approvalRepository } from './platform/approval/repository.ts';
import { attachmentContents } from './platform/attachment/content.ts';
import { attachmentRepository } from './platform/attachment/repository.ts';
import { attachmentStorage } from './platform/attachment/storage.ts';
import { auditRepository } from './platform/audit/repository.ts';
import { sealRepository } from './platform/audit/seal-repository.ts';
import { auditGrantRepository } from './platform/audit-grant/repository.ts';
import { finishRestore } from './platform/backup/swap.ts';
import { erasureRepository } from './platform/erasure/repository.ts';
import { exportLog } from './platform/export/log.ts';
import { appliedCommands } from './platform/flow/applied-commands.ts';
import { healthRepository } from './platform/health/repository.ts';
import { identityStore } from './platform/identity/open.ts';
import { jobOutbox } from './platform/job/repository.ts';
import { keyRepository } from './platform/key/repository.ts';
import { type MasterKey, ringOf } from './platform/master-key/ring.ts';
import { keyFollower } from './platform/master-key/state.ts';
import { noticeRepository } from './platform/notice/repository.ts';
import { deliveryRepository } from './platform/notification/repository.ts';
import { sendSlotRepository } from './platform/notification/send-slots.ts';
import { type NumberGuardOptions, numberGuard } from './platform/number/guard.ts';
import { oversightRepository } from './platform/oversight/repository.ts';
import { periodicRepository } from './platform/periodic/repository.ts';
import { queueRepository } from './platform/queue/repository.ts';
import { type AnyRecordTypes, recordRepositories } from './platform/record/repository.ts';
import { runRepository } from './platform/run/repository.ts';
import { searchRepository } from './platform/search/repository.ts';
import { decodeLog } from './platform/secret/decodes.ts';
import { keyRing } from './platform/secret/key-ring.ts';
import { secretRepository } from './platform/secret/named.ts';
import { wrapper } from './platform/secret/wrap.ts';
import { securityEventRepository } from './platform/security-event/repository.ts';
import { signatureRepository } from './platform/signature/repository.ts';
import { startOutbox } from './platform/start/repository.ts';
import { watchdogRepository } from './platform/watchdog/repository.ts';
import { webhookRepository } from './platform/webhook/repository.ts';
import { checkSetRepository } from './prevention/check-set/repository.ts';
import { collectorRunRepository } from './prevention/collector/repository.ts';
import { diagnosisRepository } from './prevention/diagnosis/repository.ts';
import { checkServer, checkSetUp } from './set-up/check.ts';
import { formatOf, setUp } from './set-up/format.ts';

const withinMs = async (work: Promise<unknown>, ms: number): Promise<void> => {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(unavailable()), ms);
  });
  try {
    await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
};

/** Gets every client before it connects: for who wants to watch what is sent. Nobody does in production. */
const clients = channel('perennial:store.client');

/** What the modules add to the platform's repositories. */
type Modules<Types> = {
  recordTypes: Types;
  prevention: Parameters<typeof quarterlyReportRepository>[1]['prevention'];
  deliveredWork: Parameters<typeof quarterlyReportRepository>[1]['deliveredWork'];
};

export type StoreOptions = {
  uri: string;
  /** How long an operation looks for a server before it fails with `store.unavailable`. Default 3000 ms. */
  serverSelectionTimeoutMs?: number;
  now?: () => number;
  /** 32 bytes that keys and secrets are wrapped with; whoever needs none may leave it out. */
  masterKey?: MasterKey;
  /** Where issued numbers are remembered outside the store. Default: in memory only. */
  numbers?: NumberGuardOptions;
  /** For a process that can write a ticket's notifications itself. */
  deliveriesOf?: TicketDeps['deliveriesOf'];
};

/** Returns the platform's repositories, the records, and what the modules need for their own queries. */
export const openPlatformStore = <Types extends AnyRecordTypes>(
  options: StoreOptions,
  { recordTypes, prevention, deliveredWork }: Modules<Types>,
) => {
  const { uri, serverSelectionTimeoutMs = 3_000, now = Date.now, masterKey } = options;
  const client = openClient(uri, { serverSelectionTimeoutMs, maxPoolSize: 40 });
  clients.publish(client);
  const db = client.db();
  const masterKeys = masterKey && ringOf(masterKey);
  const wrapping = masterKeys && wrapper(masterKeys);
  const context: StoreContext = {
    rows: collectionsOf(db),
    transact: transactor(client),
    now,
    numbers: numberGuard(options.numbers),
  };
  const ring = keyRing(context, wrapping);
  const secrets = secretRepository(context, wrapping);
  const contents = attachmentContents(context, ring, secrets);
  const calendars = calendarRepository(context);
  const contractOf = knownContracts(context);
  const tickets = ticketRepository(context, { calendars, contractOf, deliveriesOf: options.deliveriesOf });
  const contracts = contractRepository(context);
  const mark = markTicket(context, { calendars, contractOf, tickets });
  const meter = meterOf(context, { contracts, contractOf, mark });
  const migrations = migrationRepository(context, meter);
  const migrationIssues = migrationIssueRepository(context, { migrations, tickets });
  const entitlements = entitlementRepository(context);
  const credits = creditRepository(context, contractOf);
  const changes = changeRepository(context);
  const approvals = approvalRepository(context);
  const signatures = signatureRepository(context);
  const audit = auditRepository(context);
  const records = recordRepositories(context, client, recordTypes);
  const oversight = oversightRepository(context);
  const registers = registerRepository(context, wrapping);
  const platform = guarded({
    tickets: guarded(tickets),
    ticketImports: guarded(ticketImportRepository(context)),
    search: guarded(searchRepository(context)),
    queues: queueRepository(db, context),
    starts: guarded(startOutbox(context)),
    notices: guarded(noticeRepository(context)),
    deliveries: guarded(deliveryRepository(context)),
    periodic: guarded(periodicRepository(context)),
    appliedCommands: guarded(appliedCommands(context)),
    watchdog: guarded(watchdogRepository(context)),
    health: guarded(healthRepository(context)),
    digests: guarded(digestRepository(context)),
    registers: guarded(registers),
    contracts: guarded(contracts),
    calendars: guarded(calendars),
    holidays: guarded(holidayRepository(context)),
    runs: guarded(runRepository(context)),
    entitlements: guarded(entitlements),
    recalculations: guarded(recalculationRepository(context)),
    credits: guarded(credits),
    approvals: guarded(approvals),
    openings: guarded(openingRepository(context)),
    concessions: guarded(concessionRepository(context)),
    migrations: guarded(migrations),
    upgrades: guarded(upgradeRepository(context, meter)),
    siteSurveys: guarded(siteSurveyRepository(context)),
    siteUpgrades: guarded(siteUpgradeRepository(context, meter)),
    migrationJobs: guarded(migrationJobRepository(context, wrapping)),
    migrationIssues: guarded(migrationIssues),
    migrationReports: guarded(
      migrationReportRepository(context, { migrations, migrationIssues, approvals, signatures, audit }),
    ),
    quarterlyReports: guarded(
      quarterlyReportRepository(context, {
        calendars,
        changes,
        contracts,
        credits,
        entitlements,
        registers,
        improvements: records.improvements,
        oversight,
        prevention,
        deliveredWork,
      }),
    ),
    signatures: guarded(signatures),
    articles: guarded(articleRepository(context)),
    chats: guarded(chatRepository(context)),
    collectorRuns: guarded(collectorRunRepository(context)),
    diagnoses: guarded(diagnosisRepository(context)),
    searchMisses: guarded(searchMissRepository(context)),
    replyDrafts: guarded(replyDraftRepository(context)),
    sourceUploads: guarded(sourceUploadRepository(context)),
    artefacts: guarded(artefactRepository(context)),
    releases: guarded(releaseRepository(context)),
    changes: guarded(changes),
    changeNotices: guarded(changeNoticeRepository(context)),
    alerts: guarded(alertRepository(context)),
    pagings: guarded(pagingRepository(context)),
    sendSlots: guarded(sendSlotRepository(context)),
    kfChats: guarded(kfChatRepository(context)),
    wecomCallbacks: guarded(wecomCallbackRepository(context)),
    drifts: guarded(driftRepository(context)),
    jobs: guarded(jobOutbox(context)),
    draws: { ...drawsOf(meter), ...pricedDraws(mark) },
    oversight: guarded(oversight),
    agents: guarded(agentRepository(context, wrapping)),
    agentTasks: guarded(agentTaskRepository(context)),
    auditGrants: guarded(auditGrantRepository(context)),
    securityEvents: guarded(securityEventRepository(context)),
    keys: guarded(keyRepository(context)),
    // Look-ups are not guarded: a key that is at hand is answered at once, and every payload asks.
    dataKeys: { ...ring, rotate: guarded(ring).rotate },
    decodes: guarded(decodeLog(context)),
    identity: identityStore(context),
    erasures: guarded(erasureRepository(context, recordTypes)),
    checkSets: guarded(checkSetRepository(context)),
    calls: guarded(callRepository(context)),
    channels: guarded(channelRepository(context, wrapping)),
    inbound: guarded(inboundRepository(context)),
    senders: guarded(senderRepository(context)),
    secrets: guarded(secrets),
    attachments: guarded(attachmentRepository(context, contents)),
    attachmentStorage: guarded(attachmentStorage(context, contents, secrets)),
    exports: guarded(exportLog(context)),
    webhooks: guarded(webhookRepository(context, wrapping)),
    audit: guarded(audit),
    seals: guarded(sealRepository(context)),
    reports: guarded(reportRepository(context)),
    /**
     * Creates collections and indexes, and migrates an older format. Repeating it changes nothing.
     * @throws StoreNotUsable for a newer format.
     */
    ensureIndexes: () =>
      checkServer(db)
        .then(() => finishRestore(db))
        .then(() => setUp(uri, context)),
    /**
     * Checks the server, the format and, if the store was opened with one, the master key; migrates an older format.
     * @throws StoreNotUsable naming the cause and the remedy.
     */
    checkSetUp: () => finishRestore(db).then(() => checkSetUp(db, context, { uri, ring: masterKeys })),
    /** Reads one row. @throws StoreNotUsable if a newer build has migrated the store to an incompatible format. */
    checkFormat: async () => void (await formatOf(context)),
    /** Call it every 5 s. @throws StoreNotUsable if the store was rotated to a master key that this process lacks. */
    followMasterKey: keyFollower(context, masterKeys),
    /** Call it periodically. Aborts the transactions of dead or frozen processes, and returns their count. */
    abortAbandoned: abandonedTransactions(client),
    /** What `ensureIndexes` would create, as `collection` or `collection.index`. */
    missingIndexes: () => missingIndexes(db),
    /** The server's clock, in epoch milliseconds. */
    serverTime: async () => (await db.command({ hello: 1 })).localTime.getTime(),
    /** Throws `store.unavailable` when the store does not answer within `timeoutMs` (default 2000). */
    ping: async (timeoutMs = 2_000) => {
      await withinMs(db.command({ ping: 1 }), timeoutMs);
    },
    close: () => client.close(),
  });
  return { platform, records, context, contents, meter, contractOf };
};

/** What the store offers. Nobody outside this package sees the driver, and a `Scope` bounds every read and write. */
export type PlatformStore = ReturnType<typeof openPlatformStore>['platform'];
