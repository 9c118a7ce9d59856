/** Reads all that the reducer of a contract year needs. Writes nothing. */
import { contractForService } from '@perennial/domain/contracts/contract/for-service';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { findYear } from '@perennial/domain/contracts/contract/years';
import {
  contractOfYear,
  type Evidence,
  obligationKinds,
  type PlannedObligation,
  serviceOfKind,
} from '@perennial/domain/contracts/obligation/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { instantOn, spanOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { historyOf, termsAt, type VersionInForce } from '@perennial/store/contracts/contract/history';
import { collectEvidence } from '../../../platform/evidence/collect.ts';
import { sitesOf } from '../../../prevention/monitor/queries/availability.ts';
import type { Store } from '../../../store.ts';
import { summaryOf, type YearPlan } from '../rules/advance.ts';
import { noticePolicyOf, planYear } from '../rules/plan.ts';
import type { ContractYear } from '../rules.ts';

export type LoadedYear = {
  /** A system scope that is limited to the contract's customer. */
  scope: Scope;
  /** With the clauses of the year's last day, or of today in a running year. */
  contract: Contract;
  history: VersionInForce[];
  /** As stored; with `rev` 0 and no obligations if it is not stored yet. */
  year: ContractYear;
  plan: YearPlan;
  evidence: Evidence[];
};

const obligationsOf = async (store: Store, scope: Scope, contract: Contract, year: DateRange) => {
  const [healthCheckPlan, backups, security, sites, cover] = await Promise.all([
    store.healthCheckPlans.get(scope, contract.id),
    store.backupPolicies.list(scope),
    store.securityPolicies.list(scope),
    sitesOf(store, scope, contract.customer),
    store.contracts.siteCover(scope, contract),
  ]);
  const { endsAt } = spanOf(contract.timeZone, year);
  const planned = planYear({
    contract,
    year,
    healthCheckPlan,
    drills: backups.items.flatMap(({ id: site, settings, openedAt: since }) =>
      settings.drill ? { site, since, everyDays: settings.drillEveryDays } : [],
    ),
    securityReviews: security.items.map(({ id: site, settings: { everyDays }, openedAt: since }) => ({
      site,
      since,
      everyDays,
    })),
    accountManager: sites.find((site) => site.accountManager && cover.has(site.id, endsAt - 1))
      ?.accountManager,
  });
  // A site's policy is not a contract's. Of overlapping contracts, only the one that gets the evidence owes the work.
  const isOwed = async ({ site, kind, to }: PlannedObligation): Promise<boolean> => {
    if (site === undefined) return true;
    const at = instantOn(contract.timeZone, to);
    if (!cover.has(site, at)) return false;
    const inForce = await store.contracts.allInForce(scope, contract.customer, at, [site]);
    return (contractForService(inForce, serviceOfKind[kind]) ?? contract).id === contract.id;
  };
  const owed = await Promise.all(planned.map(isOwed));
  return planned.filter((_, i) => owed[i]);
};

/** What a past year still owes goes to the people who are responsible today. */
const withOwnersOf = (current: Contract, past: Contract): Contract => {
  if (current.version <= past.version) return past;
  const schedule = Object.fromEntries(
    obligationKinds.map((kind) => [
      kind,
      { ...past.obligations?.schedule?.[kind], owner: current.obligations?.schedule?.[kind]?.owner },
    ]),
  );
  return {
    ...past,
    counterparts: current.counterparts ?? [],
    obligations: { ...current.obligations, schedule },
  };
};

/** Undefined if the contract is outside the scope, or has never had this year. */
export const loadYear = async (
  store: Store,
  asker: Scope,
  id: string,
  { asOf, kindsOnly }: { asOf: number; kindsOnly?: boolean },
): Promise<LoadedYear | undefined> => {
  const name = contractOfYear(id);
  const current =
    (await store.contracts.versionAt(asker, name, asOf)) ?? (await store.contracts.get(asker, name));
  if (!current) return undefined;
  const { customer, version, timeZone } = current;
  const { tenant, requestId } = asker;
  const scope: Scope = { tenant, customer, requestId, actor: systemActor };
  const [range, stored] = [findYear(current, id), await store.contractYears.get(scope, id)];
  const dates = range ?? stored;
  if (!dates) return undefined;
  const { startsAt: from, endsAt: to } = spanOf(timeZone, dates);
  const history = await historyOf(store.contracts, scope, name);
  const contract = termsAt(history, current, Math.min(Math.max(asOf, from), to - 1));
  const [obligations, evidence] = await Promise.all([
    range ? obligationsOf(store, scope, withOwnersOf(current, contract), range) : [],
    collectEvidence({ store, scope, contract, from, to, asOf, kindsOnly }),
  ]);
  const terms = { version, timeZone, notices: noticePolicyOf(current) };
  const year: ContractYear = stored ?? {
    tenant,
    customer,
    id,
    contract: name,
    from: dates.from,
    to: dates.to,
    ...terms,
    obligations: [],
    summary: summaryOf([]),
    openedAt: asOf,
    rev: 0,
  };
  const recordsFrom =
    (await store.openings.get(scope, name))?.recordsFrom &&
    (await store.openings.recordsFrom(scope, current));
  const { demoUntil = -Infinity } = year;
  return {
    scope,
    contract,
    history,
    year,
    plan: { ...terms, range, obligations, recordsFrom },
    evidence: evidence.map((piece) => (piece.at < demoUntil ? { ...piece, demo: true } : piece)),
  };
};
