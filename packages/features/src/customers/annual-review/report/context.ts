import type { Locale } from '@perennial/messages/translate';
import type { Column, Section } from '@perennial/report-layout/page/model';
import { formatter } from '@perennial/report-layout/quarterly-report/format';
import { annualMessages } from '../messages.ts';
import type { AnnualReport } from '../rules.ts';

/** The quarterly report's formatter, with the annual review's own texts as `a`. */
export const annualFormatter = ({ contract, names, currency, unmeasured }: AnnualReport, lang: Locale) => {
  const fmt = formatter(lang, contract.timeZone, names, unmeasured);
  return {
    ...fmt,
    a: annualMessages(lang),
    amount: (minor: number | undefined): string => (minor === undefined ? '–' : fmt.money(minor, currency)),
    share: (pct: number | null): string => (pct === null ? fmt.t('noData') : fmt.percent(pct)),
    date: (instant: number): string => fmt.at(instant).slice(0, 10),
  };
};
export type AnnualFormatter = ReturnType<typeof annualFormatter>;

export type SectionOf = (report: AnnualReport, fmt: AnnualFormatter) => Section;

export const numeric = (...titles: string[]): Column[] => titles.map((title) => ({ title, align: 'end' }));
