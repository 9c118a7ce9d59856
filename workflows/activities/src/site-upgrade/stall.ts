/** Signals stalls to the site's workflow, so that users see them long before the step times out. */

import type { AgentBox } from '@perennial/connectors/upgrade/agent/port';
import { agentSilent } from '@perennial/connectors/upgrade/agent/target';
import { SiteUnavailable } from '@perennial/connectors/upgrade/errors';
import type { heldUpSignal, StallReport } from '@perennial/definitions/site-upgrade/contract';
import type { Stall } from '@perennial/domain/upgrade/site/rules';
import { CodedError, errorText } from '@perennial/messages/coded-error';
import { msg, toField } from '@perennial/messages/message';
import { ApplicationFailure, Context } from '@temporalio/activity';
import { clipText } from '../flow/capped.ts';

type StallCause = Omit<Stall, 'since'>;

const heldUp: typeof heldUpSignal = 'held-up';

/** Another upgrade has to end at the site first. */
export class SiteTaken extends CodedError {
  readonly upgrade: string;
  constructor(upgrade: string, site: string) {
    super(msg('site.busy', { upgrade, site }));
    this.name = 'SiteTaken';
    this.upgrade = upgrade;
  }
}

const stallCauseOf = (error: unknown): StallCause => {
  if (error instanceof SiteTaken) return { by: 'upgrade', what: error.upgrade };
  const text = errorText(error);
  const what = clipText({ ...text, message: text.message.replace(/\s+/g, ' ') });
  return { by: error instanceof SiteUnavailable ? 'site' : 'worker', ...toField('what', what) };
};

/** `shown`: the stall currently in the store. */
export const stallReporter = (key: string, shown: Stall | undefined) => {
  const { info, log } = Context.current();
  const isRepeated = info.attempt > 1;
  /** A first attempt has no stall. On a retry the store may lag, so an unknown state is signalled again. */
  let told: StallCause | 'nothing' | 'unknown' = isRepeated ? (shown ?? 'unknown') : 'nothing';

  const tell = async (next: StallCause | 'nothing'): Promise<void> => {
    const isReported =
      typeof told === 'object' && typeof next === 'object'
        ? told.by === next.by && told.what === next.what
        : told === next;
    if (isReported) return;
    const signal: StallReport = {
      key,
      ...(next === 'nothing' ? {} : { heldUp: next }),
    };
    try {
      const { workflowId = '' } = info.workflowExecution ?? {};
      await Context.current().client.workflow.getHandle(workflowId).signal(heldUp, signal);
      told = next;
    } catch (error) {
      // Must not fail the step. The next attempt signals again.
      log.warn('failed to signal the workflow that its step is stalled', { error });
    }
  };
  return {
    isRepeated,
    goesOn: () => tell('nothing'),
    /** Reports only retryable errors. */
    fails: async (error: unknown): Promise<void> => {
      if (!(error instanceof ApplicationFailure && error.nonRetryable)) await tell(stallCauseOf(error));
    },
  };
};
export type StallReporter = ReturnType<typeof stallReporter>;

/** An agent asks for its tasks every 8 s, also while it works on one. */
const quietMs = 12_000;

/** Reports a silent agent as a stall before the wait times out. */
export const reportingSilence = (box: AgentBox, { fails, goesOn }: StallReporter): AgentBox => {
  let isQuiet = false;
  return {
    ...box,
    look: async (task) => {
      const seen = await box.look(task);
      const was = isQuiet;
      isQuiet = seen.answer === undefined && seen.silentMs > quietMs;
      if (isQuiet) await fails(new SiteUnavailable(agentSilent));
      else if (was) await goesOn();
      return seen;
    },
  };
};
