import { coveredText } from '@perennial/compose/coverage';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import type { Answer } from '@perennial/report-layout/page/model';
import { caveat, failure, type Lines, summaryOf } from '@perennial/report-layout/page/sections';
import { leadingLines } from '@perennial/report-layout/quarterly-report/summary';
import { type AnnualReport, type AnnualReview, offeredOptions, reportedYear } from '../rules.ts';
import type { AnnualFormatter } from './context.ts';

/** Only if the target was missed, or cannot be judged. */
const availabilityLines = (
  { whole, availabilityTarget: target }: AnnualReport,
  { a, l, lang }: AnnualFormatter,
): Lines => {
  if (target === undefined) return [];
  const { availabilityPct: value, coverage } = whole;
  const text = l('labelled', { label: a('availability'), text: coveredText({ value, coverage }, lang) });
  if (value === null || (coverage && !isConclusive(coverage))) return [caveat(text)];
  return [value < target && { ...failure(text), note: a('availabilityTarget', { target: String(target) }) }];
};

const renewalLines = (
  { renewal }: AnnualReport,
  review: AnnualReview | undefined,
  { a, amount }: AnnualFormatter,
): Lines => {
  const termsOf = (option = 1) => {
    const { name = a('option.keep'), fee } = renewal.options[option - 1] ?? {};
    return { term: a('dates', renewal), option: name, fee: fee === undefined ? a('noFee') : amount(fee) };
  };
  if (review?.state === 'declined') return [a('state.declined')];
  if (review?.state === 'accepted') return [a('summary.accepted', termsOf(review.choice?.option))];
  const offered = review?.hasNoOffer ? [] : offeredOptions(renewal.options);
  return offered.map(({ option }) => a('summary.renewal', termsOf(option)));
};

export const annualSummary = (
  report: AnnualReport,
  review: AnnualReview | undefined,
  fmt: AnnualFormatter,
  titles?: Titles,
): Answer[] => {
  const { services, problems, value, actions, plan } = report;
  const { a, l } = fmt;
  const obligations = services.flatMap((service) => service.obligations);
  const { done = [], overdue = [], missed = [] } = Object.groupBy(obligations, ({ state }) => state);
  const unmet = overdue.length + missed.length;
  const { done: completed = [], open = [] } = Object.groupBy(actions, ({ state }) => state);
  const leading = leadingLines(reportedYear(report), fmt, titles);
  const recurred = problems.filter(({ effect }) => effect === 'recurred').length;
  return summaryOf(fmt.lang, {
    delivered: [
      ...leading.delivered,
      done.length > 0 && a('summary.obligations', { done: done.length }),
      !report.workDone && completed.length > 0 && a('summary.actions', { count: completed.length }),
    ],
    problems: [
      ...leading.problems,
      ...availabilityLines(report, fmt),
      unmet > 0 && failure(a('summary.missed', { count: unmet })),

      problems.length > 0 && a('summary.problems', { count: problems.length, recurred }),
    ],
    owed: [
      ...value.costs
        .filter(({ kind, amount }) => kind !== 'credits' && amount)
        .map(({ kind, amount }) => l('labelled', { label: a(`value.${kind}`), text: fmt.amount(amount) })),
      ...leading.owed,
      l('seeStatement'),
    ],
    next: [
      ...renewalLines(report, review, fmt),
      ...leading.next,
      ...open.map(({ what, owner, dueOn }) => l('actionDue', { what, owner: owner.name, date: dueOn })),
      ...plan.map(({ what, ownerName, dueOn }) => l('actionDue', { what, owner: ownerName, date: dueOn })),
    ],
  });
};
