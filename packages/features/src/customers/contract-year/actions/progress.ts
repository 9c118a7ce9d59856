/** Advances a contract year, and describes it for Temporal UI. The description holds ids, never names. */
import type { YearProgress } from '@perennial/definitions/customers/contract-year/contract';
import type { Job } from '@perennial/domain/platform/background/rules';
import { markdownText } from '@perennial/domain/text/rules';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import type { Locale } from '@perennial/messages/translate';
import { type ContractYear, isPending } from '../rules.ts';
import { stepYear, type YearDeps } from './step.ts';

const maxRows = 80;

/** After this time the relay considers the workflow lost and restarts it. */
const graceMs = 600_000;

const detailsOf = ({ contract, from, to, summary, obligations }: ContractYear, locale: Locale): string => {
  const t = yearMessages(locale);
  const shown = obligations.length > maxRows ? obligations.filter(isPending).slice(0, maxRows) : obligations;
  const line = (cells: (string | undefined)[]): string =>
    `| ${cells.map((cell) => markdownText(cell ?? '')).join(' | ')} |`;
  return [
    markdownText(`${contract} · ${from} – ${to}`),
    '',
    t('counts', {
      done: summary.done,
      open: summary.open,
      overdue: summary.overdue + summary.missed,
      untracked: summary.untracked,
    }),
    '',
    line([t('due'), t('obligation'), t('state'), t('owner'), t('evidence')]),
    '| --- | --- | --- | --- | --- |',
    ...shown.map(({ dueOn, kind, site, state, late, owner, evidence }) =>
      line([
        dueOn,
        `${t(`kind.${kind}`)} ${site ?? ''}`,
        t(`state.${late ? 'late' : state}`),
        owner,
        evidence?.id,
      ]),
    ),
  ].join('\n');
};

export const progressOfYear = async (
  deps: YearDeps,
  job: Job,
  locale: Locale,
): Promise<YearProgress | null> => {
  const advanced = await stepYear(deps, job);
  if (!advanced) return null;
  const { year, nextAt } = advanced;
  const { next, overdue } = year.summary;
  const described = { customer: year.customer, details: detailsOf(year, locale) };
  if (nextAt === undefined) return { ...described, phase: 'closed' };
  await deps.store.jobs.setDue('contract-year', job, nextAt + graceMs);
  const t = yearMessages(locale);
  return {
    ...described,
    phase: overdue > 0 ? 'overdue' : 'on-track',
    owner: next?.owner,
    wait: {
      until: nextAt,
      ms: Math.max(1, nextAt - deps.now()),
      summary: next ? t('next', { what: t(`kind.${next.kind}`), due: next.dueOn }) : t('untilEnd'),
    },
  };
};
