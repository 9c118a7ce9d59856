/** Gathers a contract year's report. Writes nothing. */

import { adjustFee } from '@perennial/domain/billing/fee/adjust';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { bookingSpan, startOf, upTo } from '@perennial/store/contracts/contract/effective';
import { feeFor, inForceAt } from '@perennial/store/contracts/contract/history';
import { creditsIn } from '@perennial/store/contracts/credit/in-period';
import { quarterFacts } from '@perennial/store/contracts/quarterly-report/facts';
import type { StoreContext } from '@perennial/store/core/context';
import { everyItem } from '@perennial/store/every-item';
import { isCarried } from '../../../billing/statement/rules/carried.ts';
import { deliveredWork } from '../../../platform/evidence/collect.ts';
import { summarizeAssessments } from '../../../prevention/assessment/queries/summary.ts';
import { monitoringFigures } from '../../../prevention/monitor/queries/figures.ts';
import { problemSummary } from '../../../prevention/problem/queries/summary.ts';
import { satisfactionSummary } from '../../../quality/survey/queries/satisfaction.ts';
import type { Store } from '../../../store.ts';
import { type ServiceDelivery, yearDelivery } from '../../contract-year/queries/delivered.ts';
import { feeWith, nextYearOf, offersCurrent } from '../rules/renewal.ts';
import { costBenefit } from '../rules/value.ts';
import { type AnnualReport, type ReviewInput, reviewLimits, type ServiceLine } from '../rules.ts';
import { yearFigures } from './figures.ts';
import { openReplay, yearTally } from './what-if.ts';
import type { ReviewedYear } from './year.ts';

const lineOf = ({ services }: Contract, { obligations, evidence, ...use }: ServiceDelivery): ServiceLine => ({
  ...use,
  rate: services?.[use.service].rate,
  // The review and the renewal cannot be done before this report exists.
  obligations: obligations
    .filter(({ kind, state }) => kind !== 'annual-review' && kind !== 'renewal' && state !== 'cancelled')
    .map(({ kind, site, dueOn, state, late }) => ({ kind, site, dueOn, state, late })),
  evidence: evidence
    .toSorted((a, b) => a.at - b.at)
    .slice(-reviewLimits.evidence)
    .map(({ id, title, at, basis, link, demo }) => ({ id, title, at, basis, link, demo })),
  evidenceCount: evidence.length,
});

/** One pass over the year's tickets gives both its figures and the what-if of each option. */
const measured = async (context: StoreContext, store: Store, of: ReviewedYear, { options }: ReviewInput) => {
  const offered = [{ name: undefined, feeChangePct: 0 }, ...options].map(
    ({ name, feeChangePct, ...scenario }) => ({ name, feeChangePct, scenario }),
  );
  const replay = await openReplay(
    context,
    store,
    of,
    offered.map(({ scenario }) => scenario),
  );
  const facts = await quarterFacts(context, {
    ...store,
    prevention: async () => undefined,
    deliveredWork: (scope, contract, period) =>
      deliveredWork({ store, scope, contract, ...period, asOf: of.now }),
  })(of, replay.batches);
  const [tally, results] = [await yearTally(context, of), replay.results()];
  tally.add(facts.promises);
  const { contract, names = {}, actions = [] } = facts;
  return {
    contract,
    names,
    actions,
    actual: tally.result(),
    workDone: facts.workDone,
    outages: (
      await monitoringFigures(store, of.scope, of.contract, { from: of.period.from, to: of.until }, of.until)
    ).outages,
    ...(await yearFigures(store, of, facts)),
    ...(facts.unmeasured && { unmeasured: facts.unmeasured }),
    ...(facts.concessions && { concessions: facts.concessions }),
    ...(facts.untracked && { untracked: facts.untracked }),
    options: offered.flatMap((option, i) => (results[i] ? { ...option, ...results[i] } : [])),
  };
};

const pricedWork = async (store: Store, { scope, contract, period, now }: ReviewedYear) => {
  const delivered = await store.entitlements.delivered(
    scope,
    contract,
    upTo(bookingSpan(contract, period), now),
  );
  if ([...Object.values(contract.services ?? {}), ...delivered].every(({ rate }) => rate === undefined))
    return undefined;
  return {
    worth: delivered.reduce((sum, { worth }) => sum + worth, 0),
    billed: delivered.reduce((sum, { amount }) => sum + amount, 0),
  };
};

const extrasOf = async (store: Store, { scope, contract, period, now }: ReviewedYear): Promise<number> => {
  const { from, to } = bookingSpan(contract, period);
  const { items } = await store.accountItems.list(scope, { contract: contract.id });
  return items
    .filter(
      ({ kind, reversedOn, currency = currencyOf(contract) }) =>
        kind === 'charge' && !reversedOn && currency === currencyOf(contract),
    )
    .filter(({ date, openedAt }) => {
      const at = startOf({ ...contract, from: date });
      return from <= at && at < to && openedAt <= now;
    })
    .reduce((sum, { amount }) => sum + amount, 0);
};

export const composeReport = async (
  context: StoreContext,
  store: Store,
  of: ReviewedYear,
  input: ReviewInput,
): Promise<AnnualReport> => {
  const { scope, contract, year, period, until, now } = of;
  const { annualFee, feeAdjustment: formula, counterparts = [] } = contract;
  const { customer: _, ...vendor } = scope;
  const [{ downtime, actual, options, ...figures }, delivery, { problems }, assessments, people, modules] =
    await Promise.all([
      measured(context, store, of, input),
      yearDelivery(store, scope, year.id, now),
      problemSummary(store, scope, contract, period, now),
      summarizeAssessments(store, scope, { contract: contract.id, ...period, asOf: now }),
      everyItem((page) => store.registers.list(vendor, 'people', page)),
      everyItem((page) => store.registers.list(vendor, 'modules', page)),
    ]);
  // Only an amendment that is not in force yet has this year.
  if (!delivery) throw notFound(msg('contractYear.notFound', { id: year.id }));
  const nameOf = (id: string): string => people.find((one) => one.id === id)?.name ?? id;
  const [currency, services] = [currencyOf(contract), delivery.services.map((one) => lineOf(contract, one))];
  const accepted = assessments.filter((one) => one.currency === currency && one.accepted.count > 0);
  const recommendations =
    accepted.length === 0
      ? undefined
      : accepted.reduce((sum, one) => sum + one.accepted.annualBenefit - one.accepted.cost, 0);
  const feeAdjustment =
    annualFee && formula && adjustFee(annualFee, formula, figures.whole.figures, figures.unmeasured);
  // An amendment may have agreed the next year's fee already.
  const agreed = inForceAt(of.history, period.to)?.annualFee?.amount;
  const fee = input.nextFee ?? (agreed === annualFee?.amount ? (feeAdjustment?.next ?? agreed) : agreed);
  const carried = (await creditsIn(store.credits, scope, contract, period)).filter(({ credit }) =>
    isCarried(credit),
  );
  const { termsOn: _day, ...next } = nextYearOf(contract, year);
  return {
    v: 1,
    ...figures,
    attainment: actual.attainment,
    until,
    currency,
    services,
    summary: input.summary,
    names: {
      ...figures.names,
      ...Object.fromEntries(
        modules.map(({ id, name, nameZh = name }) => [`module/${id}`, { zh: nameZh, en: name }]),
      ),
    },
    year: { id: year.id, from: year.from, to: year.to },
    isFinal: until === period.to,
    demo: delivery.demoUntil !== undefined,
    availabilityTarget: contract.availability?.target,
    countsSurveys: true,
    satisfaction: await satisfactionSummary(store, scope, contract.id, period, now),
    problems: problems.slice(-reviewLimits.problems).map(({ incidents, actions, ...problem }) => ({
      ...problem,
      incidents: incidents.length,
      actions: actions.map(({ what, done }) => ({ what, done })),
    })),
    value: costBenefit(
      {
        fee: annualFee && feeFor(of.history, year),
        credits: figures.whole.credits,
        priced: await pricedWork(store, of),
        extras: await extrasOf(store, of),
        downtime,
        recommendations,
      },
      input,
    ),
    counterparts: counterparts.map(({ module, vendor: own, customer }) => ({
      module,
      vendor: nameOf(own.person),
      customer: customer.name,
    })),
    plan: input.plan.map((action) => ({ ...action, ownerName: nameOf(action.owner) })),
    renewal: {
      ...next,
      feeAdjustment,
      actual,
      version: inForceAt(of.history, period.to)?.version,
      carriedCredits: carried.reduce((sum, { credit }) => sum + credit.amount, 0),
      options: options.map((option, i) => ({
        ...option,
        fee: fee && feeWith(fee, option.feeChangePct),
        ...(i === 0 && !offersCurrent(input) && { isWithheld: true }),
      })),
    },
  };
};
