/** Reads all that the reducer of a contract year needs. Writes nothing. */
import type { Contract } from '@perennial/domain/contract/rules';
import { summaryOf, type YearPlan } from '@perennial/domain/contract-year/advance';
import { noticePolicyOf, planYear } from '@perennial/domain/contract-year/plan';
import {
  type ContractYear,
  contractOfYear,
  type DateRange,
  type Evidence,
} from '@perennial/domain/contract-year/rules';
import { findYear, spanOf } from '@perennial/domain/contract-year/years';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { sitesOf } from '../monitor/availability.ts';
import type { Store } from '../ports.ts';
import { collectEvidence } from './evidence/collect.ts';

export type LoadedYear = {
  /** A system scope that is limited to the contract's customer. */
  scope: Scope;
  contract: Contract;
  /** As stored; with `rev` 0 and no obligations if it is not stored yet. */
  year: ContractYear;
  plan: YearPlan;
  evidence: Evidence[];
};

const obligationsOf = async (store: Store, scope: Scope, contract: Contract, year: DateRange) => {
  const [healthCheckPlan, backups, security, sites] = await Promise.all([
    store.healthCheckPlans.get(scope, contract.id),
    store.backupPolicies.list(scope),
    store.securityPolicies.list(scope),
    sitesOf(store, scope, contract.customer),
  ]);
  return planYear({
    ...{ contract, year, healthCheckPlan },
    drills: backups.items.flatMap(({ id: site, settings, openedAt: since }) =>
      settings.drill ? { site, since, everyDays: settings.drillEveryDays } : [],
    ),
    securityReviews: security.items.map(({ id: site, settings: { everyDays }, openedAt: since }) => ({
      ...{ site, since, everyDays },
    })),
    accountManager: sites.find((site) => site.accountManager)?.accountManager,
  });
};

/** Undefined if the contract is outside the scope, or has never had this year. */
export const loadYear = async (
  store: Store,
  asker: Scope,
  id: string,
  { asOf, kindsOnly }: { asOf: number; kindsOnly?: boolean },
): Promise<LoadedYear | undefined> => {
  const name = contractOfYear(id);
  const contract =
    (await store.contracts.versionAt(asker, name, asOf)) ?? (await store.contracts.get(asker, name));
  if (!contract) return undefined;
  const { customer, version, timeZone } = contract;
  const { tenant, requestId } = asker;
  const scope: Scope = { tenant, customer, requestId, actor: systemActor };
  const [range, stored] = [findYear(contract, id), await store.contractYears.get(scope, id)];
  const dates = range ?? stored;
  if (!dates) return undefined;
  const { startsAt: from, endsAt: to } = spanOf(timeZone, dates);
  const [obligations, evidence] = await Promise.all([
    range ? obligationsOf(store, scope, contract, range) : [],
    collectEvidence({ store, scope, contract, from, to, asOf, kindsOnly }),
  ]);
  const terms = { version, timeZone, notices: noticePolicyOf(contract) };
  const year: ContractYear = stored ?? {
    ...{ tenant, customer, id, contract: name, from: dates.from, to: dates.to, ...terms },
    ...{ obligations: [], summary: summaryOf([]), openedAt: asOf, rev: 0 },
  };
  const { demoUntil = -Infinity } = year;
  return {
    ...{ scope, contract, year, plan: { ...terms, range, obligations } },
    evidence: evidence.map((piece) => (piece.at < demoUntil ? { ...piece, demo: true } : piece)),
  };
};
