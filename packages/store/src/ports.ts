/**
 * What the store offers, by who uses it. Implementations stand beside this file, one folder per collection;
 * nobody outside the package sees mongoose. Every read and write is bounded by a `Scope`.
 */

import type { AuditEvent, PersonalValue, ReadEvent } from '@perennial/domain/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { AgentRepository, AgentTaskRepository } from './agent/port.ts';
import type { AlertRepository } from './alert/port.ts';
import type { ApprovalRepository } from './approval/port.ts';
import type { ArticleRepository } from './article/repository.ts';
import type { SearchMissRepository } from './article/search-misses.ts';
import type { AttachmentRepository } from './attachment/port.ts';
import type { AttachmentStorage } from './attachment/storage-port.ts';
import type { SealRepository } from './audit/seal-port.ts';
import type { AuditGrantRepository } from './audit-grant/port.ts';
import type { CalendarRepository } from './calendar/port.ts';
import type { CallRepository } from './call/repository.ts';
import type { ChangeRepository } from './change/port.ts';
import type { ChangeNoticeRepository } from './change-notice/port.ts';
import type { ChannelRepository } from './channel/port.ts';
import type { ChatRepository } from './chat/repository.ts';
import type { CheckSetRepository } from './check-set/repository.ts';
import type { CollectorRunRepository } from './collector/repository.ts';
import type { ConcessionRepository } from './concession/port.ts';
import type { ContractRepository } from './contract/port.ts';
import type { Page } from './core/page.ts';
import type { CreditRepository } from './credit/port.ts';
import type { DeliveryRepository } from './delivery/port.ts';
import type { SendSlotRepository } from './delivery/send-slots.ts';
import type { DiagnosisRepository } from './diagnosis/repository.ts';
import type { DigestRepository } from './digest/port.ts';
import type { DriftRepository } from './drift/port.ts';
import type { Draws } from './entitlement/draws.ts';
import type { EntitlementRepository } from './entitlement/port.ts';
import type { ErasureRepository } from './erasure/port.ts';
import type { ExportLog } from './export/port.ts';
import type { AppliedCommands } from './flow/applied-commands.ts';
import type { HealthRepository } from './health/repository.ts';
import type { HolidayRepository } from './holiday/port.ts';
import type { IdentityStore } from './identity/port.ts';
import type { InboundRepository } from './inbound/port.ts';
import type { SenderRepository } from './inbound/senders.ts';
import type { JobOutbox } from './job/repository.ts';
import type { ApiKeyRepository } from './key/port.ts';
import type { MasterKey } from './master-key/ring.ts';
import type { MigrationRepository } from './migration/port.ts';
import type { MigrationIssueRepository } from './migration-issue/port.ts';
import type { MigrationJobRepository } from './migration-job/port.ts';
import type { MigrationReportRepository } from './migration-report/port.ts';
import type { NoticeRepository } from './notice/port.ts';
import type { NumberGuardOptions } from './number/guard.ts';
import type { OpeningRepository } from './opening/port.ts';
import type { OversightRepository } from './oversight/port.ts';
import type { PagingRepository } from './paging/repository.ts';
import type { PeriodicRepository } from './periodic/repository.ts';
import type { QuarterlyReportRepository } from './quarterly-report/port.ts';
import type { QueueRepository } from './queue/repository.ts';
import type { RecalculationRepository } from './recalculation/port.ts';
import type { RegisterRepository } from './register/port.ts';
import type { ArtefactRepository, ReleaseRepository } from './release/port.ts';
import type { ReplyDraftRepository } from './reply-draft/repository.ts';
import type { ReportRepository } from './report/port.ts';
import type { RunRepository } from './run/port.ts';
import type { SearchRepository } from './search/port.ts';
import type { DataKeyRing, DecodeLog, SecretRepository } from './secret/port.ts';
import type { SecurityEventRepository } from './security-event/port.ts';
import type { SignatureRepository } from './signature/port.ts';
import type { SiteSurveyRepository } from './site/survey-port.ts';
import type { SiteUpgradeRepository } from './site-upgrade/port.ts';
import type { SourceUploadRepository } from './source-upload/port.ts';
import type { StartOutbox } from './start/port.ts';
import type { TicketRepository } from './ticket/port.ts';
import type { TicketDeps } from './ticket/ticket-deps.ts';
import type { TicketImportRepository } from './ticket-import/port.ts';
import type { UpgradeRepository } from './upgrade/port.ts';
import type { WatchdogRepository } from './watchdog/port.ts';
import type { WebhookRepository } from './webhook/port.ts';
import type { WecomCallbackRepository } from './wecom/callbacks.ts';
import type { KfChatRepository } from './wecom/kf-chats.ts';

export type { AgentRepository, AgentTaskRepository, SiteAgent, TaskNews } from './agent/port.ts';
export type { AlertEpisode, AlertRepository } from './alert/port.ts';
export type { ApprovalDraft, ApprovalFlush, ApprovalOutcome, ApprovalRepository } from './approval/port.ts';
export type { Attachment, AttachmentRepository } from './attachment/port.ts';
export type { LogFinding, SealKey, SealRepository, StoredEvent } from './audit/seal-port.ts';
export type { AuditGrantDraft, AuditGrantRepository } from './audit-grant/port.ts';
export type { CalendarRepository } from './calendar/port.ts';
export type { ChangeOpening, ChangeRepository } from './change/port.ts';
export type { ChangeNoticeRepository } from './change-notice/port.ts';
export type { ContractHow, ContractRepository, ContractVersion } from './contract/port.ts';
export type { Page } from './core/page.ts';
export type { CreditRecord, CreditRepository } from './credit/port.ts';
export type { Delivery, DeliveryRepository, DeliveryState, Letter, LetterKind } from './delivery/port.ts';
export type { DriftRepository, DriftTicket } from './drift/port.ts';
export type {
  EntitlementRefusal,
  EntitlementRepository,
  EntitlementUse,
  TicketEntitlement,
} from './entitlement/port.ts';
export type { Export, ExportLog } from './export/port.ts';
export type { PlanText } from './flow/port.ts';
export type { HolidayRepository } from './holiday/port.ts';
export type { ApiKey, ApiKeyRepository } from './key/port.ts';
export type {
  MigrationFlush,
  MigrationOpening,
  MigrationRepository,
  PlanDraft,
  StoredPlan,
} from './migration/port.ts';
export type { IssueTask, MigrationIssueRepository } from './migration-issue/port.ts';
export type { JobDraft, JobPut, MigrationJobRepository, StoredJob } from './migration-job/port.ts';
export type {
  IssuedFile,
  MigrationReportRepository,
  ReportTrail,
  StoredReport,
} from './migration-report/port.ts';
export type { NoticeRepository, NoticeRow } from './notice/port.ts';
export type { OversightRepository } from './oversight/port.ts';
export type {
  QuarterlyReportRepository,
  ReportKey,
  StoredQuarterlyReport,
} from './quarterly-report/port.ts';
export type { RegisterRepository, RemovableRegister } from './register/port.ts';
export type { ReleaseRepository } from './release/port.ts';
export type { ReportRepository, TicketStory } from './report/port.ts';
export type { NamedSecret, SecretRepository } from './secret/port.ts';
export type { SecurityDraft, SecurityEventRepository } from './security-event/port.ts';
export type { Evidence, SignatureRepository } from './signature/port.ts';
export type { SitePlan, SiteUpgradeRepository } from './site-upgrade/port.ts';
export type { StartOutbox, StartRow } from './start/port.ts';
export type { OpenOutcome, OpenWrite, TicketFilter, TicketFlush, TicketRepository } from './ticket/port.ts';
export type { StoredUpgradePlan, UpgradePlanDraft, UpgradeRepository } from './upgrade/port.ts';
export type { SignedTarget, WebhookRepository } from './webhook/port.ts';

/** `from` and `to` bound the event's own instant, epoch ms, half-open. */
export type AuditFilter = {
  stream?: string;
  actor?: string;
  action?: string;
  from?: number;
  to?: number;
  limit: number;
  cursor?: string;
};

/**
 * An event with its place in the log, from 0, the hash it was sealed with, and the texts it commits to, as far as the
 * reader is shown them and they were not erased.
 */
export type SealedEvent = { leaf: number; hash: string; event: AuditEvent; values: PersonalValue[] };

export interface AuditRepository {
  /** The version of the record that has this stream. A record outside the scope counts as absent. */
  etag(scope: Scope, stream: string): Promise<string>;
  /** Events that have their place, in the order of the log; a customer gets its own only. */
  list(scope: Scope, filter: AuditFilter): Promise<Page<SealedEvent>>;
  stream(scope: Scope, stream: string, page: { limit: number; cursor?: string }): Promise<Page<ReadEvent>>;
  /**
   * Recomputes the chain of one stream; `brokenAt` is the seq of the first event that does not fit. That events are
   * missing at its end is known of those that have their place in the log.
   */
  verify(tenant: string, stream: string): Promise<{ events: number; brokenAt?: number; why?: string }>;
}

export interface PlatformStore {
  tickets: TicketRepository;
  ticketImports: TicketImportRepository;
  search: SearchRepository;
  starts: StartOutbox;
  notices: NoticeRepository;
  deliveries: DeliveryRepository;
  appliedCommands: AppliedCommands;
  watchdog: WatchdogRepository;
  health: HealthRepository;
  periodic: PeriodicRepository;
  digests: DigestRepository;
  registers: RegisterRepository;
  contracts: ContractRepository;
  calendars: CalendarRepository;
  holidays: HolidayRepository;
  runs: RunRepository;
  entitlements: EntitlementRepository;
  recalculations: RecalculationRepository;
  credits: CreditRepository;
  approvals: ApprovalRepository;
  openings: OpeningRepository;
  concessions: ConcessionRepository;
  migrations: MigrationRepository;
  upgrades: UpgradeRepository;
  siteSurveys: SiteSurveyRepository;
  siteUpgrades: SiteUpgradeRepository;
  migrationJobs: MigrationJobRepository;
  migrationIssues: MigrationIssueRepository;
  migrationReports: MigrationReportRepository;
  quarterlyReports: QuarterlyReportRepository;
  articles: ArticleRepository;
  chats: ChatRepository;
  diagnoses: DiagnosisRepository;
  collectorRuns: CollectorRunRepository;
  searchMisses: SearchMissRepository;
  replyDrafts: ReplyDraftRepository;
  sourceUploads: SourceUploadRepository;
  artefacts: ArtefactRepository;
  releases: ReleaseRepository;
  changes: ChangeRepository;
  changeNotices: ChangeNoticeRepository;
  pagings: PagingRepository;
  sendSlots: SendSlotRepository;
  kfChats: KfChatRepository;
  wecomCallbacks: WecomCallbackRepository;
  drifts: DriftRepository;
  alerts: AlertRepository;
  oversight: OversightRepository;
  agents: AgentRepository;
  agentTasks: AgentTaskRepository;
  signatures: SignatureRepository;
  auditGrants: AuditGrantRepository;
  securityEvents: SecurityEventRepository;
  keys: ApiKeyRepository;
  dataKeys: DataKeyRing;
  decodes: DecodeLog;
  identity: IdentityStore;
  erasures: ErasureRepository;
  secrets: SecretRepository;
  jobs: JobOutbox;
  queues: QueueRepository;
  draws: Draws;
  checkSets: CheckSetRepository;
  calls: CallRepository;
  channels: ChannelRepository;
  inbound: InboundRepository;
  senders: SenderRepository;
  attachments: AttachmentRepository;
  attachmentStorage: AttachmentStorage;
  webhooks: WebhookRepository;
  exports: ExportLog;
  audit: AuditRepository;
  seals: SealRepository;
  reports: ReportRepository;
  /**
   * Creates collections and indexes, and migrates an older format. Repeating it changes nothing.
   * @throws StoreNotUsable for a newer format.
   */
  ensureIndexes(): Promise<void>;
  /**
   * Checks the server, the format and, if the store was opened with one, the master key; migrates an older format.
   * @throws StoreNotUsable naming the cause and the remedy.
   */
  checkSetUp(): Promise<void>;
  /** Reads one row. @throws StoreNotUsable if a newer build has migrated the store to an incompatible format. */
  checkFormat(): Promise<void>;
  /** Call it every 5 s. @throws StoreNotUsable if the store was rotated to a master key that this process lacks. */
  followMasterKey(): Promise<void>;
  /** Call it periodically. Aborts the transactions of dead or frozen processes, and returns their count. */
  abortAbandoned(): Promise<number>;
  /** What `ensureIndexes` would create, as `collection` or `collection.index`. */
  missingIndexes(): Promise<string[]>;
  /** The server's clock, in epoch milliseconds. */
  serverTime(): Promise<number>;
  /** Throws `store.unavailable` when the store does not answer within `timeoutMs` (default 2000). */
  ping(timeoutMs?: number): Promise<void>;
  close(): Promise<void>;
}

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
