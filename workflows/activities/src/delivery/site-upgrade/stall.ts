/** Signals stalls to the site's workflow, so that users see them long before the step times out. */

import { SiteUnavailable } from '@perennial/connectors/upgrade/errors';
import type { heldUpSignal, StallReport } from '@perennial/definitions/delivery/site-upgrade/contract';
import type { Stall } from '@perennial/domain/delivery/upgrade/site/rules';
import { CodedError, errorText } from '@perennial/messages/coded-error';
import { msg, toField } from '@perennial/messages/message';
import { ApplicationFailure, Context } from '@temporalio/activity';
import { clipText } from '../../platform/flow/capped.ts';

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
    /** Reports a silent agent before the wait for it times out. */
    noteSilence: (isSilent: boolean): Promise<void> =>
      tell(isSilent ? stallCauseOf(new SiteUnavailable(msg('site.agentSilent'))) : 'nothing'),
    /** Reports only retryable errors. */
    fails: async (error: unknown): Promise<void> => {
      if (!(error instanceof ApplicationFailure && error.nonRetryable)) await tell(stallCauseOf(error));
    },
  };
};
