/** Names shared by the store, the activities and the workflows for runs that are held after a restore. */
import { type Message, msg } from '@perennial/messages/plain';

/** Signal with a `pause` command. Unlike the update, it can be sent while no worker runs. */
export const restoredSignal = 'restored';

/** Failure type of a step that was not attempted because its run is held. Its detail is a `HeldRun`. */
export const heldFailure = 'restore.hold';

export type HeldRun = { kind: 'migration' | 'upgrade'; tenant: string; no: string };

export type RestoreHoldActivities = {
  /** Fails, and is retried, for as long as the run is held. */
  awaitRestoreConfirmation(run: HeldRun): Promise<void>;
};

export const heldMessage = ({ kind, no }: Omit<HeldRun, 'tenant'>): Message =>
  msg('run.restored', { no, command: kind === 'migration' ? 'migrate' : kind });
