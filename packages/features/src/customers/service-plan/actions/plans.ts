/** Reads and saves service plans. A stored plan replaces the built-in one with its id. */
import { checkContract } from '@perennial/domain/contracts/contract/check';
import { pinCalendars } from '@perennial/domain/contracts/contract/pin';
import { standardTerms } from '@perennial/domain/contracts/contract/standard';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { type PlanTerms, planTermsOf } from '@perennial/domain/customers/service-plan/rules';
import { planHead, servicePlanFile } from '@perennial/domain/customers/service-plan/schema';
import { type FieldFault, invalid, invalidField, notFound } from '@perennial/domain/errors';
import { faultsOf } from '@perennial/domain/input/faults';
import { halfWidth } from '@perennial/domain/input/half-width';
import { membersOf } from '@perennial/domain/input/salvage';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import type { FileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import { calendarVersions } from '../../../contracts/sla/actions/pinning.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import type { ServicePlan } from '../records.ts';

/** A plan is checked as the contract of this imaginary customer. */
const sample = {
  id: 'plan',
  customer: 'plan',
  from: '2001-01-01',
  to: '2001-12-31',
  annualFee: { currency: 'CNY', amount: 1 },
};

const checkPlan = (file: unknown) => {
  const { name: _, nameZh: __, ...terms } = Object.fromEntries(membersOf(file));
  return checkContract({ ...terms, ...sample });
};

export const planFaults = (file: unknown): FieldFault[] => {
  const parsed = servicePlanFile.safeParse(file, { reportInput: true });
  if (!parsed.success) return faultsOf(parsed.error);
  const checked = checkPlan(file);
  return 'errors' in checked ? checked.errors : [];
};

const draftOf = (file: unknown) => {
  const checked = checkPlan(file);
  if ('errors' in checked) throw invalid(checked.errors);
  return checked.contract;
};

/** For a file that is made from a plan or a stored contract, and names nothing else that could be unknown. @throws DomainError `request.invalid` */
const termsOf = (file: unknown): PlanTerms => planTermsOf(writableFile(draftOf(file)));

const goldLevels = {
  P1: { clocks: [{ name: 'response', target: '30m', hours: '24x7', pausesOn: [] }], updateEvery: '1h' },
  P2: { clocks: [{ name: 'workaround', target: '2h', hours: '24x7' }], updateEvery: '2h' },
  P3: { clocks: [{ name: 'resolution', target: '12h', hours: '24x7' }], updateEvery: '12h' },
};

export const builtInPlans = (): ServicePlan[] => [
  { id: 'standard', name: 'Standard', nameZh: '标准', terms: termsOf(standardTerms()), earlier: [] },
  {
    id: 'gold',
    name: 'Gold',
    nameZh: '金牌',
    terms: termsOf({ ...standardTerms(), levels: goldLevels }),
    earlier: [],
  },
];

export const listPlans = async (store: Store, scope: Scope): Promise<ServicePlan[]> => {
  const { items } = await store.servicePlans.list(scope);
  return [...new Map([...builtInPlans(), ...items].map((plan) => [plan.id, plan])).values()];
};

const normalizedName = (name: string): string =>
  halfWidth(name)
    .toLowerCase()
    .replaceAll(/\s/g, '')
    .replace(/(?<=.)(服务|套餐|方案|计划|版|级|型|plan)+$/, '');

/** By id or name; 金牌服务 is the plan 金牌. */
export const planNamed = (plans: readonly ServicePlan[], text: string): ServicePlan | undefined =>
  plans.find(({ id }) => id === text) ??
  plans.find(({ id, name, nameZh = name }) =>
    [id, name, nameZh].map(normalizedName).includes(normalizedName(text)),
  );

export const findPlan = async (store: Store, scope: Scope, text: string): Promise<ServicePlan> => {
  const plans = await listPlans(store, scope);
  const plan = planNamed(plans, text);
  if (!plan) throw notFound(msg('servicePlan.unknown', { text, plans: plans.map(({ id }) => id) }));
  return plan;
};

export const planFileOf = ({ id, name, nameZh, terms }: ServicePlan) => ({ id, name, nameZh, ...terms });

export const savePlan = async (
  { store, now }: UseCaseDeps,
  scope: Scope,
  { value, lineOf }: FileBody,
  reason: string | undefined,
): Promise<ServicePlan> => {
  const faults = planFaults(value);
  if (faults.length > 0) throw invalid(withLines(faults, lineOf));
  const pinned = pinCalendars(draftOf(value), await calendarVersions(store, scope));
  if ('errors' in pinned) throw invalid(withLines(pinned.errors, lineOf));
  const { id, name, nameZh } = planHead.parse(value);
  const plans = await listPlans(store, scope);
  const others = plans.filter((one) => one.id !== id);
  const taken = [name, nameZh ?? name].find((one) => planNamed(others, one));
  if (taken) throw invalidField('/name', 'duplicate', msg('servicePlan.nameTaken', { name: taken }));

  const old = plans.find((one) => one.id === id);
  const plan = { id, name, nameZh, terms: termsOf(value), earlier: [] };
  if (old && changesOf(planFileOf(old), planFileOf(plan)).length === 0) return old;
  if (old) requireReason(reason, msg('reason.recordExists', { register: 'service-plans', id }));
  // A built-in plan is stored first, so that the audit trail shows what its first edit changed.
  await store.servicePlans.create(scope, { ...(old ?? plan), openedAt: now() }, 'created');
  await store.servicePlans.update(scope, id, (stored) => {
    const changes = changesOf(planFileOf(stored), planFileOf(plan));
    const record = { ...stored, ...plan, earlier: [...stored.earlier, stored.terms] };
    return changes.length === 0 ? undefined : { record, action: 'updated', changes, reason };
  });
  return plan;
};
