import type { Traced } from '@perennial/domain/trace/context';

export type StartRow = Traced & {
  id: string;
  workflowId: string;
  tenant: string;
  input: unknown;
  attempts: number;
  createdAt: number;
};

export type DelayedSignal = {
  tenant: string;
  workflowId: string;
  signal: string;
  args: unknown[];
  dueAt: number;
};

/** Longer than a start may take. A row that met an outage is sent again when this has run out. */
export const startLeaseMs = 8_000;

/** The relay of this process. It sends the start of a ticket that was opened here, without reading it back. */
export type LocalRelay = { hasRoom: () => boolean; send: (row: StartRow) => void };

/** The jobs that start or signal a workflow. Rows are leased, so several relays can run. */
export interface StartOutbox {
  lease(now: number, leaseMs: number, limit: number): Promise<StartRow[]>;
  /** Undefined detaches it. */
  attach(relay: LocalRelay | undefined): Promise<void>;
  /** Stores a signal that is sent at `dueAt` unless its row is deleted first. Returns the row's id. */
  signalLater(signal: DelayedSignal): Promise<string>;
  /** Whether such a signal to the workflow is still to be sent. */
  hasDelayedSignal(workflowId: string): Promise<boolean>;
  done(id: string): Promise<void>;
  /** Puts the row back for later; parks it when `park` is set. */
  failed(id: string, error: string, retryAt: number, park: boolean): Promise<void>;
  /** Whether this start is still to be sent (or parked). */
  pending(id: string): Promise<boolean>;
  /** Whether the relay is still trying to send this start. */
  isQueued(id: string): Promise<boolean>;
  /** Whether a row that is neither sent nor parked was stored before this instant. Cheap however many there are. */
  waitingSince(instant: number): Promise<boolean>;
  /** Age in ms of the oldest row not sent and not parked; 0 when there is none. */
  oldestAgeMs(now: number): Promise<number>;
  parked(limit: number): Promise<(StartRow & { error: string })[]>;
}
