/** The background job of surveys: sends the planned ones, reminds, follows up and closes. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import type { UseCaseDeps } from '../../../deps.ts';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { needsFollowUp, type Survey, type SurveyPlan } from '../model.ts';
import { surveyDates } from '../rules/schedule.ts';
import { openFollowUps } from './answer.ts';
import { openSurvey, sendLinks } from './open.ts';

const sendingHourMs = 9 * 3_600_000;

/** After an outage, only the last date counts, and only for 30 days. A survey sent by hand in the week before does too. */
const sendPlanned = async (deps: TrainingDeps, scope: Scope, plan: SurveyPlan): Promise<void> => {
  const { store, now } = deps;
  const contract = await store.contracts.get(scope, plan.id);
  const due =
    contract && surveyDates(plan, contract).findLast(({ date }) => startOfDay(date) + sendingHourMs <= now());
  if (!due || due.date < dayAt(plan.since) || startOfDay(due.date) + 30 * dayMs < now()) return;
  const { items } = await store.surveys.list(scope, { contract: plan.id });
  if (items.some(({ kind, openedAt }) => kind === due.kind && openedAt >= startOfDay(due.date) - 7 * dayMs))
    return;
  await openSurvey(deps, scope, { contract: plan.id, customer: plan.customer, kind: due.kind }, plan);
};

/** An expired survey that somebody has answered counts once towards the contract's improvement service. */
export const closeSurvey = async (
  { store, now }: Pick<TrainingDeps, 'store' | 'now'>,
  scope: Scope,
  no: string,
) =>
  store.surveys.update(
    vendorOf(scope),
    no,
    (old) =>
      old.closed || now() < old.closesAt || old.invitations.some((one) => needsFollowUp(old, one))
        ? undefined
        : { record: { ...old, closed: true }, action: 'closed' },
    (session, { tenant, customer, contract, openedAt, invitations }) =>
      store.draws.settle(
        session,
        {
          tenant,
          underContract: contract,
          no,
          customer,
          openedAt,
          metered: true,
          work: { service: 'improvement', kind: 'improvement' },
        },
        invitations.some(({ answer }) => answer),
      ),
  );

export const advanceSurvey = async (deps: TrainingDeps, scope: Scope, survey: Survey): Promise<void> => {
  await openFollowUps(deps, scope, await sendLinks(deps, scope, survey));
  if (deps.now() >= survey.closesAt) await closeSurvey(deps, scope, survey.no);
};

/** One survey's or plan's failure does not block the others. */
export const sweepSurveys = async (deps: TrainingDeps & Pick<UseCaseDeps, 'logger'>): Promise<void> => {
  const { store, logger } = deps;
  const attempt = (tenant: string, id: string, work: (scope: Scope) => Promise<void>) =>
    work(vendorOf({ tenant, requestId: id })).catch((err: unknown) =>
      logger.warn({ err, tenant, id }, 'failed to send or close the survey; will retry'),
    );
  for (const plan of await store.surveyPlans.allOpen())
    await attempt(plan.tenant, plan.id, (scope) => sendPlanned(deps, scope, plan));
  for (const survey of await store.surveys.allOpen())
    await attempt(survey.tenant, survey.no, (scope) => advanceSurvey(deps, scope, survey));
};
