/** Brings the running contracts of a plan up to date, each by an ordinary amendment from now on. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { DomainError, type FieldFault, invalidField } from '@perennial/domain/errors';
import type { Change } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { currentTerms, draftOf } from '@perennial/store/contracts/contract/history';
import { amendContract, checkContractFile, planContract } from '../../../contracts/contract/api/index.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { ServicePlan } from '../records.ts';
import { withPlanClauses } from './clauses.ts';
import { contractOrigins } from './origins.ts';

/** The contracts that have not ended, by plan. A renewal has the plan of the contract before it. */
export const contractsByPlan = async (
  { store, now }: UseCaseDeps,
  scope: Scope,
): Promise<Map<string | undefined, Contract[]>> => {
  const { contracts, originOf } = await contractOrigins(store, scope);
  return Map.groupBy(
    contracts.filter(({ to, timeZone }) => dateAt(timeZone, now()) <= to),
    ({ id }) => originOf.get(id)?.plan,
  );
};

type Request = {
  contracts?: string[] | undefined;
  dryRun?: boolean | undefined;
  reason?: string | undefined;
};
type Outcome = {
  outcome: 'amended' | 'unchanged' | 'needsSignature' | 'failed';
  diff: Change[];
  errors?: FieldFault[];
  approval?: string | undefined;
};

const amend = async (
  deps: UseCaseDeps,
  scope: Scope,
  { version }: Contract,
  { value, editedFrom }: { value: object; editedFrom: number },
  { dryRun, reason }: Request,
): Promise<Outcome> => {
  const { store } = deps;
  const how = { effectiveFrom: undefined, basedOn: version, editedFrom, reason, now: deps.now() };
  try {
    const checked = await checkContractFile(store, scope, { value, lineOf: () => undefined });
    const applied = dryRun ? undefined : await amendContract(deps, scope, checked, how);
    const { diff, concession } = applied ?? (await planContract(store, scope, checked, how));
    return { outcome: concession ? 'needsSignature' : 'amended', diff, approval: applied?.approval };
  } catch (error) {
    if (!(error instanceof DomainError) || !error.details.errors) throw error;
    return { outcome: 'failed', diff: [], errors: error.details.errors };
  }
};

export const applyPlan = async (deps: UseCaseDeps, scope: Scope, plan: ServicePlan, request: Request) => {
  const following = (await contractsByPlan(deps, scope)).get(plan.id) ?? [];
  const stranger = request.contracts?.find((id) => !following.some((one) => one.id === id));
  if (stranger)
    throw invalidField(
      '/contracts',
      'unknown',
      msg('servicePlan.notFollowed', { id: stranger, name: plan.id }),
    );
  const items: (Outcome & { contract: string; customer: string; own: string[] })[] = [];
  for (const contract of following) {
    if (request.contracts?.includes(contract.id) === false) continue;
    const current = await currentTerms(deps.store.contracts, scope, contract, deps.now());
    const draft = await draftOf(deps.store.contracts, scope, current);
    const { file, changed, own } = withPlanClauses(writableFile(draft), plan, plan);
    const outcome: Outcome =
      changed.length === 0
        ? { outcome: 'unchanged', diff: [] }
        : await amend(deps, scope, contract, { value: file, editedFrom: current.version }, request);
    items.push({ contract: contract.id, customer: contract.customer, own, ...outcome });
  }
  return items;
};
