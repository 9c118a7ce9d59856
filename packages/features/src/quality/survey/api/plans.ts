import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { notFound } from '@perennial/domain/errors';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { dayAt } from '@perennial/domain/time/china';
import { msg } from '@perennial/messages/message';
import { readReason } from '@perennial/service-kit/reason';
import { list, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { requireKnown } from '../../training/actions/references.ts';
import { activePeopleOf, requireOfCustomer } from '../actions/open.ts';
import { planBody, type SurveyPlan, type SurveySettings, surveyDefaults, surveySettings } from '../model.ts';
import { surveyDates } from '../rules/schedule.ts';
import { planSchema, tag } from './responses.ts';

export const findContract = async ({ store }: IntakeDeps, scope: Scope, id: string): Promise<Contract> => {
  const contract = await store.contracts.get(scope, id);
  if (!contract) throw notFound(msg('contract.notFound', { contract: id }));
  return contract;
};

/** What is not given is taken from the contract's plan, or else from the defaults. */
export const settingsOf = async (
  deps: IntakeDeps,
  scope: Scope,
  { id, customer }: Contract,
  given: { [K in keyof SurveySettings]?: SurveySettings[K] | undefined },
): Promise<SurveySettings> => {
  const base = (await deps.store.surveyPlans.get(scope, id)) ?? { ...surveyDefaults, owner: scope.actor.id };
  const settings = surveySettings.keyof().options.map((name) => [name, given[name] ?? base[name]]);
  await requireKnown(deps.store, scope, { owner: given.owner ?? base.owner });
  requireOfCustomer(given.people ?? [], await activePeopleOf(deps, scope, customer), customer);
  return Object.fromEntries(settings);
};

export const planRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const view = (plan: SurveyPlan, contract: Contract | undefined): ViewOf<typeof planSchema> => ({
    ...plan,
    next: contract && surveyDates(plan, contract).find(({ date }) => date >= dayAt(now())),
  });
  route(app, {
    method: 'get',
    path: '/v1/survey-plans',
    permission: 'survey.write',
    summary: 'List the survey plans of contracts',
    tag,
    response: list(planSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const contracts = new Map((await store.contracts.list(scope)).map((one) => [one.id, one]));
      const { items } = await store.surveyPlans.list(scope);
      return respond({ items: items.map((plan) => view(plan, contracts.get(plan.id))) });
    },
  });
  route(app, {
    method: 'put',
    path: '/v1/survey-plans/:id',
    record: 'survey-plan/:id',
    permission: 'survey.write',
    summary: 'Set when a contract’s surveys are sent',
    description: 'Fields that are not given keep their value.',
    tag,
    body: planBody,
    reason: 'if changed',
    response: planSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const contract = await findContract(deps, scope, c.req.param('id'));
      const { id, customer } = contract;
      const { reason = readReason(c), ...given } = await readBody();
      const settings = await settingsOf(deps, scope, contract, given);
      const updated = await store.surveyPlans.update(scope, id, (old) => {
        const next = {
          ...old,
          ...settings,
          every: given.every ?? old.every,
          annual: given.annual ?? old.annual,
        };
        const changes = changesOf(old, next);
        if (changes.length === 0) return undefined;
        requireReason(reason, msg('reason.required'));
        return { record: { ...next, since: now() }, action: 'changed', changes, ...(reason && { reason }) };
      });
      const { every = 'quarter', annual = true } = given;
      const draft = { id, customer, every, annual, ...settings, since: now(), openedAt: now() };
      return respond(view(updated ?? (await store.surveyPlans.create(scope, draft, 'created')), contract));
    },
  });
};
