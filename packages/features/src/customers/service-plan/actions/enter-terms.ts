/** Enters, confirms or corrects the service terms of many contracts, each in a transaction of its own. */

import type { VersionOf } from '@perennial/domain/contracts/contract/pin';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import type { enterTermsBody } from '@perennial/domain/customers/service-plan/schema';
import { DomainError, type FieldFault, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { draftOf, historyOf, inForceAt } from '@perennial/store/contracts/contract/history';
import type { z } from 'zod';
import { requestConcession } from '../../../contracts/concession/actions/request.ts';
import { planContract, runOf } from '../../../contracts/contract/api/index.ts';
import { calendarVersions, pinnedContract } from '../../../contracts/sla/actions/pinning.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { noChanges } from '../../register/workbook/changes.ts';
import { isSame } from '../../register/workbook/compare.ts';
import { type OpenTerms, openTerms } from './open-terms.ts';
import { findPlan } from './plans.ts';
import { type Stated, termsIn, withStatedTerms } from './stated-terms.ts';

/** Without `stated`, the terms are confirmed as they are. */
type Request = { scope: Scope; stated: Stated | undefined; reason: string; versionOf: VersionOf };
type Outcome = {
  outcome: 'amended' | 'unchanged' | 'needsSignature' | 'failed';
  approval?: string;
  errors?: FieldFault[];
};

/** One for the version in force, and one for each that lies ahead, which would otherwise bring the old terms back. */
const planVersions = async (
  { store, now: clock }: UseCaseDeps,
  request: Request,
  { contract: { id }, assumed }: OpenTerms,
) => {
  const { scope, stated, reason, versionOf } = request;
  if (!stated) return [];
  const now = clock();
  const basedOn = (await store.contracts.get(scope, id))?.version;
  const history = await historyOf(store.contracts, scope, id);
  const current = inForceAt(history, now);
  const versions = history.filter(({ contract, since }) => contract === current || since > now);
  const plans = versions.map(async ({ contract, since }) => {
    const open = contract.unentered ?? assumed;
    const isFirstEntry = termsIn(stated).every((term) => open.includes(term));
    const fillsGap = isFirstEntry && assumed.length === 0;
    const old = writableFile(await draftOf(store.contracts, scope, contract));
    const next = pinnedContract(withStatedTerms(old, open, stated), versionOf);
    const replaces = contract !== current || (fillsGap && since === startOf(contract));
    const effectiveFrom = replaces ? new Date(since).toISOString() : undefined;
    const plan = await planContract(store, scope, next, {
      effectiveFrom,
      basedOn,
      asWritten: true,
      reason,
      now,
    });
    return {
      ...plan,
      worse: isFirstEntry ? undefined : plan.worse,
      // Built-in terms that the owner has since signed in a renewal are agreed.
      concession: fillsGap ? undefined : plan.concession,
    };
  });
  return (await Promise.all(plans)).filter(({ isNew }) => isNew);
};

const enter = async (deps: UseCaseDeps, request: Request, item: OpenTerms): Promise<Outcome> => {
  const { store } = deps;
  const { scope, stated, reason } = request;
  const { id, customer } = item.contract;
  const plans = await planVersions(deps, request, item);
  const concession = plans.find((one) => one.concession)?.concession;
  if (concession)
    return { outcome: 'needsSignature', approval: await requestConcession(deps, scope, concession) };
  const amendments = plans.map((plan, i) => {
    const { draft, effectiveFrom, worse, diff } = plan;
    const contract = { ...plan.contract, version: plan.contract.version + i };
    const movesClocks = diff.some(({ path }) => path.startsWith('/levels'));
    return {
      contracts: [{ contract, draft, effectiveFrom, worse }],
      run: movesClocks ? runOf({ ...plan, contract }) : undefined,
    };
  });
  const origin = await store.customerOrigins.get(scope, customer);
  const { contracts = [] } = origin ?? {};
  const old = contracts.find((one) => one.id === id);
  // Applying its former plan must not bring back the terms that were withdrawn here.
  const plan = stated?.plan?.id ?? (stated && item.assumed.length > 0 ? undefined : item.plan);
  const next = { ...old, id, plan, isConfirmed: true };
  const origins = isSame(old, next)
    ? []
    : [{ ...origin, id: customer, contracts: [...contracts.filter((one) => one !== old), next] }];
  await store.writeCustomers(scope, { ...noChanges(), amendments, origins }, reason);
  return { outcome: plans.length > 0 ? 'amended' : 'unchanged' };
};

const failure = (error: unknown): Outcome => {
  if (!(error instanceof DomainError) || !error.details.errors) throw error;
  return { outcome: 'failed', errors: error.details.errors };
};

export const enterTerms = async (
  deps: UseCaseDeps,
  scope: Scope,
  body: z.output<typeof enterTermsBody> & { reason: string },
) => {
  const { store } = deps;
  const { contracts: ids, plan, includes, sla, keep, unknown, reason } = body;
  if ([plan ?? includes ?? sla, keep, unknown].filter(Boolean).length !== 1)
    throw invalidField('/includes', 'required', msg('servicePlan.whichTerms'));
  const all = await openTerms(deps, scope);
  const stranger =
    ids === 'pending' ? undefined : ids.find((id) => !all.some((one) => one.contract.id === id));
  if (stranger) throw invalidField('/contracts', 'unknown', msg('contract.notFound', { contract: stranger }));
  const stated: Stated = {
    includes,
    replacesServices: body.only,
    standard: await findPlan(store, scope, 'standard'),
    ...(plan && { plan: await findPlan(store, scope, plan) }),
    ...(sla && { sla: await findPlan(store, scope, sla) }),
  };
  const request = {
    scope,
    reason,
    stated: keep ? undefined : stated,
    versionOf: await calendarVersions(store, scope),
  };
  const chosen = all.filter((one) => (ids === 'pending' ? one.isPending : ids.includes(one.contract.id)));
  // The contracts of one customer share the record of their origins, so they are written in turn.
  const byCustomer = [...Map.groupBy(chosen, ({ contract }) => contract.customer)];
  const results = await inParallel(byCustomer, 4, async ([customer, items]) => {
    const done: (Outcome & { contract: string; customer: string })[] = [];
    for (const item of items)
      done.push({
        contract: item.contract.id,
        customer,
        ...(await enter(deps, request, item).catch(failure)),
      });
    return done;
  });
  return results.flat();
};
