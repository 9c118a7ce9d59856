/** The row of every collection. Rows are written by exact `_id`; the tenant leads every index. */

import type { AuditEvent, PersonalValue, TicketEvent } from '@perennial/domain/audit/rules';
import type { Calendar, HolidaySetYear } from '@perennial/domain/calendar/rules';
import type { CalendarFile } from '@perennial/domain/calendar/schema';
import type { Contract, ContractDraft } from '@perennial/domain/contract/schema';
import type { Counter } from '@perennial/domain/entitlement/rules';
import type { LedgerEntry } from '@perennial/domain/ledger/schema';
import type { UploadedFile } from '@perennial/domain/migration/upload/parts';
import type { AccountChange } from '@perennial/domain/people/account-change';
import type { Recalculation } from '@perennial/domain/recalculation/schema';
import type { RecordCollection } from '@perennial/domain/record/layout';
import type { Traced } from '@perennial/domain/trace/context';
import type { AgentRow, AgentTaskRow } from '../agent/row.ts';
import type { AlertRow } from '../alert/row.ts';
import type { ApprovalRow } from '../approval/row.ts';
import type { ArchiveIndexRow } from '../archive-index/row.ts';
import type { ArticleRows } from '../article/row.ts';
import type { Attachment } from '../attachment/port.ts';
import type { LogRow, SealKeyRow, TileRow } from '../audit/seal-row.ts';
import type { AuditGrantRow } from '../audit-grant/row.ts';
import type { MonitorRows } from '../availability/row.ts';
import type { CallRow } from '../call/row.ts';
import type { ChangeRow } from '../change/row.ts';
import type { ChangeNoticeRow } from '../change-notice/row.ts';
import type { ChannelRow } from '../channel/row.ts';
import type { ChatTurnRow } from '../chat/row.ts';
import type { CheckSetRow } from '../check-set/row.ts';
import type { CollectorOutputRow, CollectorRunRow } from '../collector/row.ts';
import type { ConcessionRow } from '../concession/port.ts';
import type { ContractVersion } from '../contract/port.ts';
import type { BreachRow, CreditRow } from '../credit/stored.ts';
import type { Delivery } from '../delivery/port.ts';
import type { SendSlotRow } from '../delivery/send-slot-row.ts';
import type { DiagnosisRow } from '../diagnosis/row.ts';
import type { DriftRow } from '../drift/row.ts';
import type { HoldingRow } from '../entitlement/holding-row.ts';
import type { ErasureItemRow, ErasureRow } from '../erasure/row.ts';
import type { PlanRow } from '../flow/plan-row.ts';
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
} from '../identity/rows.ts';
import type { InboundRow, SenderLinkRow } from '../inbound/row.ts';
import type { ProtectionJobRow, QueuedJobRow } from '../job/row.ts';
import type { ApiKey } from '../key/port.ts';
import type { KeyHolderRow, MasterKeyState } from '../master-key/row.ts';
import type { MigrationRow } from '../migration/row.ts';
import type { IssueRow } from '../migration-issue/row.ts';
import type { JobRow } from '../migration-job/row.ts';
import type { MeasuredRow, ReportRow } from '../migration-report/row.ts';
import type { OpeningRow } from '../opening/port.ts';
import type { OversightRow } from '../oversight/row.ts';
import type { PagingRow } from '../paging/row.ts';
import type { QuarterlyRow } from '../quarterly-report/row.ts';
import type { RecordRow } from '../record/row.ts';
import type { VersionRow } from '../reference/version.ts';
import type { ArtefactUpload } from '../release/port.ts';
import type { ReleaseRow } from '../release/row.ts';
import type { ReplyDraftRow } from '../reply-draft/row.ts';
import type { RunItemRow, RunRow } from '../run/row.ts';
import type { SearchArticleRow, SearchIndexRow, SearchSegmentRow } from '../search/row.ts';
import type { SecurityEventRow } from '../security-event/row.ts';
import type { ChallengeRow, SignatureRow } from '../signature/row.ts';
import type { SiteSurveyRow } from '../site/survey-port.ts';
import type { InvariantRowsRow, SiteClaimRow, SiteEvidenceRow, SiteUpgradeRow } from '../site-upgrade/row.ts';
import type { TicketRow } from '../ticket/row.ts';
import type { ImportedTicketRow } from '../ticket-import/port.ts';
import type { UpgradeRow, UpgradeWarningsRow } from '../upgrade/row.ts';
import type { StallRow, SuspectRow } from '../watchdog/port.ts';
import type { SealedSecret } from '../webhook/row.ts';
import type { KfChatRow, KfSyncRow } from '../wecom/row.ts';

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
