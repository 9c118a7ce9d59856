/** The work that a report leads with, whether it was measured, imported or entered. Instants are epoch ms. */

import type { FaultClass, Level, TicketType } from '../../desk/ticket/rules.ts';
import type { Words } from '../metrics/rules.ts';

export type WorkTicket = {
  no: string;
  type: TicketType;
  level: Level;
  module?: string;
  class?: FaultClass;
  /** For an imported ticket, the time in the old system. */
  openedAt: number;
  resolvedAt?: number | undefined;
  isImported: boolean;
  /** Its number in the system that it was imported from. */
  formerNo?: string;
  /** It was already closed when it was imported. */
  isHistory?: boolean;
  /** It counts as received, as in the metrics, but is not listed. */
  isCancelled?: boolean;
};

/** A ticket has no title here, because a signed report cannot be erased. `Titles` supplies it. */
export type WorkItem = {
  /** When it was finished, or else reported. */
  at: number;
  origin?: 'imported' | 'entered';
  isOpen?: true /** It was open at the end of the period, and closed before it was imported. */;
  isClosedSince?: true;
  /** A P1 incident. */
  isSevere?: true;
} & ({ ticket: string; formerNo?: string } | { title: Words });

export type WorkDone = {
  received: number;
  resolved: number;
  /** Of the tickets that were received or resolved. */
  imported: number;
  /** The P1 incidents among those received. */
  severe: number;
  /** Deliveries that are not tickets. */
  others: number;
  /** The most significant first. */
  items: WorkItem[];
  unlisted: number;
};

/** Today's titles, by ticket number. */
export type Titles = Readonly<Record<string, string>>;
