/** A what-if as table rows, shared by the printed review, the console and the CLI. */

import { ticketFigureText, withCoverage } from '@perennial/compose/coverage';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import { percentText } from '@perennial/domain/contracts/metrics/percent';
import { formatDuration } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { labelOrId } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { annualMessages } from '../messages.ts';

type Line = {
  target: { ms?: number | undefined; workingDays?: number | undefined };
  hours: { kind: string };
};
type Counts = { due: number; met: number; pct: number | null };
type Replay = Counts & { credits: number; attainment: (Counts & { level: string; clock: string })[] };
type Result = {
  currency: string;
  coverage?: Coverage | undefined;
  actual: Replay;
  whatIf: Replay & { targets: (Line & { level: string; clock: string })[] };
};

export const targetText = (line: Line | undefined, locale: Locale): string => {
  if (!line) return '–';
  const [t, { ms, workingDays: count = 0 }] = [annualMessages(locale), line.target];
  if (ms === undefined) return t('workingDays', { count });
  const target = formatDuration(ms, locale);
  return line.hours.kind === '24x7' ? target : t('businessHours', { target });
};

/** Each row: what is measured, its target in the scenario, the actual result and the scenario's. */
export const whatIfRows = (
  { currency, actual, whatIf, coverage }: Result,
  locale: Locale,
): [string, string, string, string][] => {
  const t = annualMessages(locale);
  const countsText = (counts: Counts | undefined): string => {
    if (!counts || counts.pct === null) return '–';
    const share = ticketFigureText(
      percentText(counts.pct),
      { value: counts.pct, coverage },
      'percent',
      locale,
    );
    return `${share} (${counts.met}/${counts.due})`;
  };
  const nameOf = ({ level, clock }: { level: string; clock: string }): string =>
    `${level} ${labelOrId(locale, 'clock', clock)}`;
  const names = [...new Set([...whatIf.targets, ...actual.attainment].map(nameOf))];
  const rows = names
    .toSorted((a, b) => a.slice(0, 2).localeCompare(b.slice(0, 2)))
    .map((name): [string, string, string, string] => {
      const targets = whatIf.targets
        .filter((line) => nameOf(line) === name)
        .map((line) => targetText(line, locale));
      const [before, after] = [actual, whatIf].map(({ attainment }) =>
        attainment.find((row) => nameOf(row) === name),
      );
      return [name, [...new Set(targets)].join(' / ') || '–', countsText(before), countsText(after)];
    });
  return [
    ...rows,
    [withCoverage(t('attainment'), coverage, locale), '', countsText(actual), countsText(whatIf)],
    [
      t('ticketCredits'),
      '',
      amountText(actual.credits, currency, locale),
      amountText(whatIf.credits, currency, locale),
    ],
  ];
};
