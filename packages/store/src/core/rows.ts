/** The row of every collection. Rows are written by exact `_id`; the tenant leads every index. */

import type { LedgerEntry } from '@perennial/domain/billing/ledger/schema';
import type { Calendar, HolidaySetYear } from '@perennial/domain/contracts/calendar/rules';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/schema';
import type { Counter } from '@perennial/domain/contracts/entitlement/rules';
import type { Recalculation } from '@perennial/domain/contracts/recalculation/schema';
import type { UploadedFile } from '@perennial/domain/delivery/migration/upload/parts';
import type { AuditEvent, PersonalValue, TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { AccountChange } from '@perennial/domain/platform/people/account-change';
import type { RecordCollection } from '@perennial/domain/platform/record/layout';
import type { Traced } from '@perennial/domain/platform/trace/context';
import type { ChangeNoticeRow } from '../contracts/change-notice/row.ts';
import type { ConcessionRow } from '../contracts/concession/port.ts';
import type { ContractVersion } from '../contracts/contract/port.ts';
import type { BreachRow, CreditRow } from '../contracts/credit/stored.ts';
import type { HoldingRow } from '../contracts/entitlement/holding-row.ts';
import type { OpeningRow } from '../contracts/opening/port.ts';
import type { QuarterlyRow } from '../contracts/quarterly-report/row.ts';
import type { AgentRow, AgentTaskRow } from '../delivery/agent/row.ts';
import type { ChangeRow } from '../delivery/change/row.ts';
import type { DriftRow } from '../delivery/drift/row.ts';
import type { MigrationRow } from '../delivery/migration/row.ts';
import type { IssueRow } from '../delivery/migration-issue/row.ts';
import type { JobRow } from '../delivery/migration-job/row.ts';
import type { MeasuredRow, ReportRow } from '../delivery/migration-report/row.ts';
import type { ArtefactUpload } from '../delivery/release/port.ts';
import type { ReleaseRow } from '../delivery/release/row.ts';
import type { SiteSurveyRow } from '../delivery/site/survey-port.ts';
import type {
  InvariantRowsRow,
  SiteClaimRow,
  SiteEvidenceRow,
  SiteUpgradeRow,
} from '../delivery/site-upgrade/row.ts';
import type { UpgradeRow, UpgradeWarningsRow } from '../delivery/upgrade/row.ts';
import type { AlertRow } from '../desk/alert/row.ts';
import type { ArticleRows } from '../desk/article/row.ts';
import type { CallRow } from '../desk/call/row.ts';
import type { ChannelRow } from '../desk/channel/row.ts';
import type { ChatTurnRow } from '../desk/chat/row.ts';
import type { InboundRow, SenderLinkRow } from '../desk/inbound/row.ts';
import type { PagingRow } from '../desk/paging/row.ts';
import type { ReplyDraftRow } from '../desk/reply-draft/row.ts';
import type { TicketRow } from '../desk/ticket/row.ts';
import type { ImportedTicketRow } from '../desk/ticket-import/port.ts';
import type { KfChatRow, KfSyncRow } from '../desk/wecom/row.ts';
import type { ApprovalRow } from '../platform/approval/row.ts';
import type { ArchiveIndexRow } from '../platform/archive-index/row.ts';
import type { Attachment } from '../platform/attachment/port.ts';
import type { LogRow, SealKeyRow, TileRow } from '../platform/audit/seal-row.ts';
import type { AuditGrantRow } from '../platform/audit-grant/row.ts';
import type { ErasureItemRow, ErasureRow } from '../platform/erasure/row.ts';
import type { PlanRow } from '../platform/flow/plan-row.ts';
import type {
  CeremonyRow,
  ExternalIdentityRow,
  GrantRow,
  IdentityProviderRow,
  LinkRow,
  LoginRow,
  PasskeyRow,
  SessionRow,
  TrainingRow,
  UsedAnswerRow,
} from '../platform/identity/rows.ts';
import type { ProtectionJobRow, QueuedJobRow } from '../platform/job/row.ts';
import type { ApiKey } from '../platform/key/port.ts';
import type { KeyHolderRow, MasterKeyState } from '../platform/master-key/row.ts';
import type { Delivery } from '../platform/notification/port.ts';
import type { SendSlotRow } from '../platform/notification/send-slot-row.ts';
import type { OversightRow } from '../platform/oversight/row.ts';
import type { RecordRow } from '../platform/record/row.ts';
import type { VersionRow } from '../platform/reference/version.ts';
import type { RunItemRow, RunRow } from '../platform/run/row.ts';
import type { SearchArticleRow, SearchIndexRow, SearchSegmentRow } from '../platform/search/row.ts';
import type { SecurityEventRow } from '../platform/security-event/row.ts';
import type { ChallengeRow, SignatureRow } from '../platform/signature/row.ts';
import type { StallRow, SuspectRow } from '../platform/watchdog/port.ts';
import type { SealedSecret } from '../platform/webhook/row.ts';
import type { MonitorRows } from '../prevention/availability/row.ts';
import type { CheckSetRow } from '../prevention/check-set/row.ts';
import type { CollectorOutputRow, CollectorRunRow } from '../prevention/collector/row.ts';
import type { DiagnosisRow } from '../prevention/diagnosis/row.ts';

export type Queued = Traced & {
  state: 'queued' | 'parked';
  dueAt: number;
  attempts: number;
  error?: string;
  createdAt: number;
};

/** Who uploaded a file: a customer's id, or `''` for the vendor's staff. Each owner has its own file name. */
export type AttachmentOwner = { customer: string; name?: string; createdAt: number };

export type Rows = Record<RecordCollection, RecordRow> &
  MonitorRows &
  ArticleRows & {
    /** One row. `keyCheck`: an empty value wrapped with the master key, to recognise that key. */
    storeInfo: {
      _id: 'store';
      format: number;
      lastBackupAt?: number;
      oldestCompatible?: number;
      keyCheck?: string;
      masterKey?: MasterKeyState;
      /** The id of an unfinished rotation of the audit signing keys. */
      signingRotation?: string;
      jobBackfills?: string[];
      /** The accounts have yet to take their step to format 11. */
      hasOldAccounts?: true;
      /** Until then: when a store without ledgers was upgraded. */
      ledgerSince?: number;
    };
    keyHolders: KeyHolderRow;
    referenceVersions: VersionRow;
    counters: { _id: string; value: number; holder?: string; since?: number };
    /** `{tenant}/{no}`. */
    tickets: TicketRow;
    archive: TicketRow;
    archiveIndex: ArchiveIndexRow;
    /** `{workflowId}/{seq}`. */
    events: {
      _id: string;
      tenant: string;
      customer: string;
      no: string;
      seq: number;
      visibility: string;
      event: TicketEvent;
      /** When it was stored. Set until the search index has it; see `search/pending.ts`. */
      unindexed?: number;
    };
    /** MongoDB deletes a row after `expiresAt`; see `core/expiry.ts`. */
    requests: { _id: string; bodyHash: string; no: string; createdAt: number; expiresAt: Date };
    appliedCommands: { _id: string; expiresAt: Date };
    stalls: StallRow;
    suspects: SuspectRow;
    deliveries: Omit<Delivery, 'id' | 'nextAttemptAt'> & {
      _id: string;
      dueAt: number;
    };
    /** `{tenant}/{customer}/{seq}`. Only ever appended to. */
    ledgerEntries: { _id: string; tenant: string; customer: string; entry: LedgerEntry };
    replyDrafts: ReplyDraftRow;
    /** `{tenant}/{person}/{key}`: a snoozed or dismissed item of the inbox. */
    inboxMarks: {
      _id: string;
      tenant: string;
      person: string;
      key: string;
      at: number;
      until?: number;
      expiresAt: Date;
    };
    /** `{tenant}/{register}/{id}`. */
    registers: {
      _id: string;
      tenant: string;
      register: string;
      id: string;
      customer?: string;
      site?: string;
      row: unknown;
      rev: number;
      /** A webhook's encrypted secret. It is never part of `row`. */
      sealed?: SealedSecret;
    };
    /** `{tenant}/{id}/{version}`. */
    contracts: {
      _id: string;
      tenant: string;
      customer: string;
      id: string;
      version: number;
      latest: boolean;
      contract: Contract;
      /** The contract as applied. A calendar reference without a version follows the newest one. */
      draft: ContractDraft;
      effectiveFrom: number;
    } & Pick<ContractVersion, 'worse' | 'carries' | 'fileHash'> &
      Stamp;
    /** `{tenant}/{id}/{version}`. `file` is kept so that later holiday imports can rebuild the calendar. */
    calendars: {
      _id: string;
      tenant: string;
      id: string;
      version: number;
      calendar: Calendar;
      file?: CalendarFile;
    } & Stamp;
    /** `{tenant}/{set}/{year}/{version}`: holiday notices a tenant has imported. */
    holidays: { _id: string; tenant: string; set: string; notice: HolidaySetYear } & Stamp;
    /** `{tenant}/{run}`. */
    runs: RunRow;
    /** `{tenant}/{run}/{ticket}/{round}`. */
    runItems: RunItemRow;
    /** `{tenant}/{contract}/{service}/{period}/{unit}`. Unlimited services have no counter. */
    entitlements: {
      _id: string;
      tenant: string;
      customer: string;
      contract: string;
      /** The newest contract version that drew on this counter. Its limit applies. */
      version: number;
      rev: number;
      counter: Counter;
    };
    /** `{tenant}/{no}`: what a ticket holds. */
    holdings: HoldingRow;
    accountChanges: { _id: string; tenant: string; customer: string; change: AccountChange };
    /** `{tenant}/{id}`. */
    recalculations: { _id: string; tenant: string; customer: string; record: Recalculation };
    concessions: ConcessionRow;
    openings: OpeningRow;
    /** `{workflowId}/{seq}` of the event. */
    breaches: BreachRow;
    /** `{tenant}/{id}`. */
    credits: CreditRow;
    approvals: ApprovalRow;
    migrations: MigrationRow;
    migrationPlans: PlanRow;
    migrationJobs: JobRow;
    migrationIssues: IssueRow;
    migrationMeasured: MeasuredRow;
    migrationReports: ReportRow;
    upgrades: UpgradeRow;
    upgradePlans: PlanRow;
    upgradeWarnings: UpgradeWarningsRow;
    siteUpgrades: SiteUpgradeRow;
    invariantRows: InvariantRowsRow;
    siteSurveys: SiteSurveyRow;
    dataReadings: { _id: string; tenant: string; gzip: Buffer };
    siteClaims: SiteClaimRow;
    siteEvidence: SiteEvidenceRow;
    quarterlyReports: QuarterlyRow;
    /** `{tenant}/{sha256}`. The bytes are in `chunks`. */
    sourceUploads: { _id: string; tenant: string; file: UploadedFile };
    artefacts: { _id: string; tenant: string; upload: ArtefactUpload };
    releases: ReleaseRow;
    changeRecords: ChangeRow;
    changeNotices: ChangeNoticeRow;
    drifts: DriftRow;
    pagings: PagingRow;
    sendSlots: SendSlotRow;
    kfChats: KfChatRow;
    kfSyncs: KfSyncRow;
    alerts: AlertRow;
    agents: AgentRow;
    agentTasks: AgentTaskRow;
    oversightReviews: OversightRow;
    challenges: ChallengeRow;
    signatures: SignatureRow;
    securityEvents: SecurityEventRow;
    auditGrants: AuditGrantRow;
    /** By SHA-256 of the secret. */
    keys: { _id: string; tenant: string; key: ApiKey };
    /** `{tenant}.{number}`; wrapped by the master key. */
    dataKeys: { _id: string; tenant: string; number: number; wrapped: string; createdAt: number };
    logins: LoginRow;
    sessions: SessionRow;
    grants: GrantRow;
    /**
     * `{tenant}/{person}`. Every grant writes this row, so that concurrent grants conflict. `{tenant}/record/{type}` does
     * the same for new records with unique fields.
     */
    grantLocks: { _id: string; count: number };
    training: TrainingRow;
    links: LinkRow;
    identityProviders: IdentityProviderRow;
    externalIdentities: ExternalIdentityRow;
    usedAnswers: UsedAnswerRow;
    passkeys: PasskeyRow;
    ceremonies: CeremonyRow;
    erasures: ErasureRow;
    erasureItems: ErasureItemRow;
    calls: CallRow;
    checkSets: CheckSetRow;
    jobs: QueuedJobRow;
    protectionJobs: ProtectionJobRow;
    channels: ChannelRow;
    inbound: InboundRow;
    senderLinks: SenderLinkRow;
    /** `{tenant}/{name}`; the value is wrapped by the master key. */
    secrets: {
      _id: string;
      tenant: string;
      name: string;
      wrapped: string;
      createdAt: number;
      by: string;
      rev: number;
    };
    /** `{tenant}/{sha256}`. Written after the chunks, so that a partial file is never visible. */
    attachments: {
      _id: string;
      tenant: string;
      meta: Attachment;
      chunks: number;
      owners?: AttachmentOwner[];
      /** Set if the bytes are in the bucket instead of `chunks`. */
      objectKey?: string | undefined;
      /** Of an original mail: when a caller last named it, and its ticket. Retention reads both. */
      claimedAt?: number;
      ticket?: string;
      /** It came with an erased person's message. The purge deletes it, unless a record uses it. */
      erased?: boolean;
    };
    /** By tenant. `periods`: days for each kind of data. */
    retention: {
      _id: string;
      tenant: string;
      rev: number;
      periods: Partial<Record<string, number>>;
      hold?: { reason: string; by: string; at: number };
    };
    chunks: { _id: string; bytes: Buffer };
    /** `{tenant}/{stream}/{seq}`. */
    audit: {
      _id: string;
      tenant: string;
      customer?: string;
      stream: string;
      seq: number;
      hash: string;
      event: AuditEvent;
      /** Personal values that the event holds only as commitments. Erasing them leaves the hash chain intact. */
      personal?: PersonalValue[];
      /** Set until the event is appended to the signed log; see `audit/marker.ts`. */
      unsealed?: string;
      /** Its position in the log: `{tenant}/{leaf}`, with the leaf in 15 digits from 0. */
      place?: string;
      /** Set if a checkpoint ends with this event: `{tenant}/{size}`, and the signed note. */
      signed?: string;
      note?: string;
    };
    chatTurns: ChatTurnRow;
    diagnoses: DiagnosisRow;
    collectorRuns: CollectorRunRow;
    collectorOutputs: CollectorOutputRow;
    importedTickets: ImportedTicketRow;
    searchIndexes: SearchIndexRow;
    searchSegments: SearchSegmentRow;
    searchArticles: SearchArticleRow;
    logs: LogRow;
    tiles: TileRow;
    sealKeys: SealKeyRow;
  };

/** Who made a version, when and why. */
export type Stamp = { createdAt: number; actor: string; reason?: string };
