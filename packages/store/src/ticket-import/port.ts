import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Exported } from '@perennial/domain/ticket-import/export';
import type { Attachment } from '../attachment/port.ts';
import type { Page } from '../core/page.ts';

export type SourceKey = { source: string; id: string };

/** What was imported under a source and an ID. The hashes tell a changed ticket from a different one. */
export type ImportedTicket = { no: string; openedAt: number; titleHash: string; contentHash: string };

/** `{tenant}/{hash of source and ID}`. */
export type ImportedTicketRow = ImportedTicket & {
  _id: string;
  tenant: string;
  /** Absent before store format 7. `events` is the number of events that the import wrote. */
  import?: { id: string; source: string; at: number; events: number; open: boolean };
};

export type ImportSummary = { id: string; sources: string[]; at: number; tickets: number };

/** The numbers of an import's tickets, by how they were imported. `inUse` prevents a withdrawal. */
export type ImportContent = { closed: string[]; open: string[]; inUse: string[] };

export type ImportWrite = SourceKey &
  Omit<ImportedTicket, 'no'> & {
    record: TicketRecord;
    events: TicketEvent[];
    workflowId: string;
    /** The workflow's argument. Without it, the ticket goes straight to the archive. */
    start?: unknown;
  };

export interface TicketImportRepository {
  /** In the order of the keys. */
  find(scope: Scope, keys: readonly SourceKey[]): Promise<(ImportedTicket | undefined)[]>;
  /** The uploaded files among these hashes. */
  attachments(scope: Scope, hashes: readonly string[]): Promise<Map<string, Attachment>>;
  /**
   * Stores the tickets in one transaction, without notifications. Returns each one's number, which is another than its
   * record's if a concurrent import stored it first.
   */
  add(scope: Scope, writes: readonly ImportWrite[], importId: string): Promise<string[]>;
  /** The newest 200. */
  list(scope: Scope): Promise<ImportSummary[]>;
  /** What a withdrawal would change. @throws DomainError `retention.onHold` if it would delete history under a legal hold. */
  content(scope: Scope, importId: string): Promise<ImportContent>;
  /** Frees these tickets' old IDs for another import, and deletes those that were imported as closed. One transaction. */
  withdraw(scope: Scope, importId: string, numbers: string[], reason: string): Promise<void>;
  /** All of the tenant's tickets with their events, oldest first. A page of long tickets is shorter than `limit`. */
  exportPage(scope: Scope, page: { limit: number; cursor?: string | undefined }): Promise<Page<Exported>>;
}
