import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';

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
