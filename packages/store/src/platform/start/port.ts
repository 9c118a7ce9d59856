import type { Traced } from '@perennial/domain/platform/trace/context';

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
