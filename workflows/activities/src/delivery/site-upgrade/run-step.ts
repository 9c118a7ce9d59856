import { OrderRefused } from '@perennial/connectors/upgrade/errors';
import type { Order, OrderOutcome } from '@perennial/connectors/upgrade/ports';
import type { Bounded, SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import type { Release } from '@perennial/domain/delivery/release/rules';
import { warningLines } from '@perennial/domain/delivery/upgrade/check/rehearsal-warnings';
import { recipeSteps } from '@perennial/domain/delivery/upgrade/plan/steps';
import { writersIn } from '@perennial/domain/delivery/upgrade/writer-hold/output';
import { systemActor } from '@perennial/domain/scope/rules';
import { asEvidence, msg, multiline, sentences, type Text, toField } from '@perennial/messages/message';
import { ApplicationFailure } from '@temporalio/activity';
import { atSite, type OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { fullDisk } from './full-disk.ts';
import { failOnErrorOutput, protectFirstBackup } from './loss-backup.ts';
import { type Observation, recordObservations } from './observations.ts';
import { orderKey } from './order-key.ts';

const verdicts: Record<OrderOutcome['result'], Verdict> = {
  done: 'passed',
  failed: 'failed',
  unknown: 'inconclusive',
};

/** The end of the output is usually the most informative. */
const endOf = (output: string): string => {
  const text = output.trim();
  return text.length <= 250 ? text : `…${text.slice(-249).toWellFormed()}`;
};

/** The journal's exit code for a timeout. */
const timedOut = 124;

const outcomeTexts: Record<OrderOutcome['result'], (code: number | undefined) => Text> = {
  done: () => ({ message: 'done' }),
  failed: (code) =>
    code === undefined
      ? { message: 'failed' }
      : code === timedOut
        ? msg('site.stepTimeout')
        : msg('site.stepExit', { code }),
  unknown: () => msg('site.stepInterrupted'),
};

/** `cause` says more than the exit code does. */
export const observationOf = (
  id: string,
  { result, exitCode, output, tookMs }: OrderOutcome,
  cause?: Text,
): Observation => {
  const head = cause ?? outcomeTexts[result](exitCode);
  const with_ = (message: string): Text => (message === '' ? head : multiline([head, { message }]));
  return {
    id,
    verdict: verdicts[result],
    tookMs,
    ...(result === 'done' && warningLines(output).length > 0 && { warning: true }),
    ...asEvidence(with_(output.trim())),
    ...toField('summary', with_(endOf(output))),
  };
};

/** As `sha256sum -c` reads them. */
const sumsOf = ({ artefacts }: Pick<Release, 'artefacts'>): string =>
  artefacts.map(({ name, sha256 }) => `${sha256}  ${name}\n`).join('');

const failIfRefused = (error: unknown): OrderOutcome => {
  if (!(error instanceof OrderRefused)) throw error;
  return { result: 'failed', output: error.message, tookMs: 0, repeated: false };
};

/** Idempotent: the site's journal deduplicates by order key. `env` overrides the usual variables. */
export const executeStep = async (
  { store }: SiteDeps,
  { plan, target, probed, signal, leftMs }: OpenSite,
  { tenant, upgrade, attempt, planHash, givenAt }: Bounded,
  { key, step, direction, env }: Pick<Order, 'key' | 'step' | 'direction' | 'env'>,
): Promise<OrderOutcome> => {
  const release = await store.releases.get({ tenant, actor: systemActor, requestId: upgrade }, plan.release);
  const order: Order = {
    key,
    // Shortened so that the step cannot overrun the window.
    step: { ...step, timeoutMs: Math.min(step.timeoutMs, leftMs()) },
    direction,
    planHash,
    givenAt,
    env: {
      ...probed.env,
      PERENNIAL_UPGRADE: upgrade,
      PERENNIAL_ATTEMPT: String(attempt),
      PERENNIAL_SHA256SUMS: release ? sumsOf(release) : '',
      ...(plan.writers && { PERENNIAL_END_SESSIONS: plan.writers.endSessions ? '1' : '0' }),
      ...env,
    },
  };
  return target.execute(order, { signal }).catch(failIfRefused);
};

export const runStep =
  (deps: SiteDeps): SiteStepActivities['runStep'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { step: id, direction } = of;
      const step = recipeSteps(site.plan.recipe).find((one) => one.id === id);
      if (!step) throw ApplicationFailure.nonRetryable(`the plan has no step ${id}`, 'notFound');
      // Ids that users were given may be on labels and in other systems, so they must not be issued again.
      const keepsCounters = direction === 'undo' && site.record.rollback?.fromService;
      const env: Order['env'] = keepsCounters ? { PERENNIAL_KEEP_COUNTERS: '1' } : {};
      const execute = () =>
        executeStep(deps, site, of, { key: orderKey(of, id, direction), step, direction, env });
      const outcome = of.savesLoss
        ? failOnErrorOutput(site.plan, await protectFirstBackup(deps, site).then(execute, failIfRefused))
        : await execute();
      const isFailedStart =
        direction === 'undo' && step === site.plan.recipe.stop && outcome.result === 'failed';
      const cause =
        (await fullDisk(site, outcome)) ??
        (isFailedStart
          ? sentences(msg('step.startFailed'), outcomeTexts.failed(outcome.exitCode))
          : undefined);
      const seen = observationOf(id, outcome, cause);
      const answer = await recordObservations(deps, of, `${direction} ${id}`, [seen]);
      const { writers } = writersIn(outcome.output);
      return { ...answer, ...(writers.length > 0 && { writers }) };
    });
