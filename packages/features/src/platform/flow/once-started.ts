import { setTimeout as wait } from 'node:timers/promises';
import { DomainError, refusedBy } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../deps.ts';

/** A start usually takes a tenth of this. */
const patienceMs = 4_000;

type Of = {
  workflowId: string;
  /** What the caller calls the record, such as `run`. */
  what: string;
  /** Whether the error says that the workflow has closed or does not exist. */
  isGone: (e: unknown) => boolean;
  /** Whether the store says that the record is open. A workflow writes its end to the store before it closes. */
  isOpen: () => Promise<boolean>;
};

const missingCode = 'workflow.missing';

export const workflowMissing = (what: string, workflowId: string): DomainError => {
  const message = msg('service.workflowMissing', { what, workflowId });
  return refusedBy('flow.notStarted', missingCode, message, { retryAfterS: 60 });
};

export const isWorkflowMissing = (e: unknown): boolean =>
  e instanceof DomainError && e.details.errors?.[0]?.code === missingCode;

/**
 * Runs `work` against a workflow that may not have started yet: opening a record returns before its workflow starts.
 * @throws DomainError `flow.notStarted` if it does not start within a few seconds, or if an open record has lost it.
 */
export const onceStarted = async <T>(
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  { workflowId, what, isGone, isOpen }: Of,
  work: () => Promise<T>,
): Promise<T> => {
  const until = now() + patienceMs;
  let hasLeftOutbox = false;
  for (;;) {
    try {
      return await work();
    } catch (e) {
      if (!isGone(e)) throw e;
      if (!(await store.starts.pending(workflowId))) {
        if (!(await isOpen())) throw e;
        if (hasLeftOutbox) throw workflowMissing(what, workflowId);
        // The start may have been sent since this attempt, so only the next one shows that the workflow is lost.
        hasLeftOutbox = true;
        continue;
      }
    }
    if (now() >= until)
      throw new DomainError('flow.notStarted', msg('service.workflowStarting', { what }), {
        retryAfterS: 2,
      });
    await wait(100);
  }
};
