/** A record whose workflow was stopped from outside still looks open, but its deadlines no longer fire. */

import type { UseCaseDeps } from '@perennial/features/deps';
import { mailMessages } from '@perennial/messages/mail';
import { notifyAdministrators } from '@perennial/store/delivery/notify-administrators';
import { stoppedRuns } from '@perennial/temporal/stopped-runs';
import type { Context } from '@temporalio/activity';

/** Covers a long outage of the worker. Each run is reported once, because its id is in the notification's. */
const lookBackMs = 7 * 86_400_000;

export const reportStoppedRuns = async (
  { store, now, logger }: Pick<UseCaseDeps, 'store' | 'now' | 'logger'>,
  client: Context['client'],
  taskQueue: string,
): Promise<void> => {
  for await (const run of stoppedRuns(client, taskQueue, now() - lookBackMs)) {
    const { tenant, no, kind, workflowId, runId, how } = run;
    logger.error({ tenant, workflowId, runId }, `workflow failed: it was ${how} from outside Perennial`);
    const remedy = ['ticket', 'approval', 'quarterly-report'].includes(kind) ? 'reconcile' : 'reset';
    await notifyAdministrators(store, {
      id: `stopped-run/${tenant}/${runId}`,
      tenant,
      about: no,
      now: now(),
      text: (locale) => {
        const t = mailMessages(locale);
        return {
          subject: t(`stoppedRun.${how}`, { no }),
          text: `${t('stoppedRun.text', { workflowId, runId })}\n\n${t(`stoppedRun.${remedy}`)}\n`,
        };
      },
    });
  }
};
