import { DomainError, httpStatus, refusedBy } from '@perennial/domain/errors';
import { type HeldRun, heldMessage } from '@perennial/domain/platform/flow/restore-hold/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { RestoreHolds } from '@perennial/store/platform/flow/restore-hold';

/** Accepted while a run is held. The steps that they cause wait for the confirmation like any other. */
const accepted = ['pause', 'abort', 'rollback', 'add-issue'];

/**
 * Sends a command to a run that may be held after a restore. A person's `resume` with a note confirms the site's state.
 * @throws DomainError `{kind}.refused` with the rule `restore.unconfirmed`.
 */
export const sendUnlessHeld = async (
  holds: RestoreHolds,
  scope: Scope,
  run: Omit<HeldRun, 'tenant'>,
  { name, body }: { name: string; body: object },
  send: () => Promise<unknown>,
): Promise<void> => {
  if (accepted.includes(name) || !(await holds.restoreHold(scope.tenant, run.no))) return void (await send());
  const note = 'note' in body && typeof body.note === 'string' ? body.note : '';
  if (name !== 'resume' || note === '' || scope.actor.kind !== 'person') {
    const message = heldMessage(run);
    throw refusedBy(`${run.kind}.refused`, 'restore.unconfirmed', message);
  }
  await send().catch((e: unknown) => {
    // A run that cannot be paused, as during a cutover, is still held but has nothing to resume.
    if (!(e instanceof DomainError && httpStatus[e.code] === 409)) throw e;
  });
  await holds.confirmRestore(scope, run.no, note);
};
