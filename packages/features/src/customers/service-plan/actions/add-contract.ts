import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { standardHead } from '@perennial/domain/contracts/contract/standard';
import { contractWarnings } from '@perennial/domain/contracts/contract/warnings';
import { freeId } from '@perennial/domain/customers/register/free-id';
import type { planContractBody } from '@perennial/domain/customers/service-plan/schema';
import { invalid, invalidField } from '@perennial/domain/errors';
import { parseMoney } from '@perennial/domain/input/money';
import type { Scope } from '@perennial/domain/scope/rules';
import { addDays } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import { checkContractFile, planContract } from '../../../contracts/contract/api/index.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { noChanges } from '../../register/workbook/changes.ts';
import { findPlan } from './plans.ts';
import { clausesWithoutPlan } from './stated-terms.ts';

type Body = z.output<typeof planContractBody>;

/** The file for the short form. Refuses a second contract for the same days and sites. */
export const shortContractFile = async (store: Store, scope: Scope, body: Body, customerName: string) => {
  const { customer, from, fee, sites, extraDay } = body;
  const plan = await findPlan(store, scope, body.plan ?? 'standard');
  const head = standardHead({ ...body, customerName });
  const { to: written = head.to } = body;
  const questions = contractWarnings({ from, to: written });
  if (questions.length > 0 && !extraDay) throw invalid(questions);
  const to = questions.length > 0 && extraDay === 'drop' ? addDays(written, -1) : written;
  const annualFee = fee ? parseMoney(fee, { currency: 'CNY', scale: 1 }) : undefined;
  if (fee && !annualFee) throw invalidField('/fee', 'amount', msg('workbook.badAmount', { text: fee }));

  const all = await store.contracts.list(scope);
  const twin = all.find(
    (one) =>
      one.customer === customer && one.from <= to && from <= one.to && one.sites?.join() === sites?.join(),
  );
  if (twin) throw invalidField('/from', 'overlap', msg('servicePlan.overlap', { id: twin.id }));
  const id = all.some((one) => one.id === head.id) ? freeId(head.id, 'contract', all) : head.id;
  const clauses = body.plan ? plan.terms : clausesWithoutPlan(plan);
  return {
    file: { ...clauses, ...head, id, to, ...(sites && { sites }), ...(annualFee && { annualFee }) },
    origin: { id, isConfirmed: true, ...(body.plan && { plan: plan.id }) },
  };
};

export const addPlanContract = async (
  { store, now }: UseCaseDeps,
  scope: Scope,
  body: Body,
  reason: string | undefined,
): Promise<Contract> => {
  const { customer } = body;
  const row = await store.registers.get(scope, 'customers', customer);
  const origin = await store.customerOrigins.get(scope, customer);
  const { file: value, origin: added } = await shortContractFile(store, scope, body, row?.name ?? customer);
  const checked = await checkContractFile(store, scope, { value, lineOf: () => undefined });
  const { contract, effectiveFrom } = await planContract(store, scope, checked, {
    effectiveFrom: undefined,
    basedOn: 0,
    reason,
    now: now(),
  });
  await store.writeCustomers(
    scope,
    {
      ...noChanges(),
      contracts: [{ contract, draft: checked.draft, effectiveFrom }],
      origins: [{ ...origin, id: customer, contracts: [...(origin?.contracts ?? []), added] }],
    },
    reason,
  );
  return contract;
};
