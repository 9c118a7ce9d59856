/** An approval's summary as every page, message and report shows it. */
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { summarySections } from '@perennial/domain/platform/signature/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { summaryMessages } from '@perennial/messages/platform/summary';
import type { Locale } from '@perennial/messages/translate';

export type Summarized = Pick<ApprovalRecord, 'statement' | 'summary'>;
export type SummaryFact = { label: string; lines: string[] };

export const titleIn = (
  { title, summary }: Pick<ApprovalRecord, 'title' | 'summary'>,
  locale: Locale,
): string => summary?.[locale].title ?? oneLine(title);

/** What the signer agrees to. Without a summary, it is the whole statement. */
export const requestIn = ({ statement, summary }: Summarized, locale: Locale): string =>
  summary?.[locale].request ?? statement[locale];

export const briefIn = ({ summary }: Summarized, locale: Locale): string[] | undefined =>
  summary?.[locale].brief;

/** The sections that have something to say. */
export const summaryFacts = ({ summary }: Summarized, locale: Locale): SummaryFact[] =>
  (['requester', 'customer', ...summarySections] as const)
    .map((name) => ({ label: summaryMessages(locale)(name), lines: [summary?.[locale][name] ?? []].flat() }))
    .filter(({ lines }) => lines.length > 0);

export const summaryText = (approval: Summarized, locale: Locale): string => {
  const facts = summaryFacts(approval, locale).map(({ label, lines }) => {
    const text = lines.length === 1 ? lines.join() : lines.map((line) => `\n- ${line}`).join('');
    return summaryMessages(locale)('labelled', { label, text }).replace(' \n', '\n');
  });
  return [requestIn(approval, locale), facts.join('\n')].filter(Boolean).join('\n\n');
};

/** For a message whose link leads to the rest. Undefined if the summary has no main points. */
export const briefMessage = ({ summary }: Summarized, locale: Locale): string | undefined => {
  const text = summary?.[locale];
  if (!text?.brief) return undefined;
  const s = summaryMessages(locale);
  const facts = (['refusal', 'requester'] as const).flatMap((name) =>
    [text[name] ?? []].flat().map((line) => s('labelled', { label: s(name), text: line })),
  );
  return [text.request, text.brief.map((line) => `- ${line}`).join('\n'), facts.join('\n')].join('\n\n');
};
