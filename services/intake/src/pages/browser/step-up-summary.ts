import type { Approval } from './approval-types.ts';
import { el } from './dom.ts';
import { lang, t } from './page.ts';

const sections = [
  'requester',
  'customer',
  'changes',
  'money',
  'time',
  'risk',
  'unchecked',
  'refusal',
] as const;

/** The summary, with the proof folded away. Without a summary, the proof is all there is to read. */
export const withSummary = (
  { summary }: Pick<Approval, 'summary'>,
  ...proof: (HTMLElement | undefined)[]
): (HTMLElement | undefined)[] => {
  if (!summary) return proof;
  const text = summary[lang()];
  const facts = sections.flatMap((name) => {
    const lines = [text[name] ?? []].flat().map((line) => el('dd', {}, line));
    return lines.length === 0 ? [] : [el('dt', {}, t(name)), ...lines];
  });
  return [
    el(
      'section',
      { class: 'basis' },
      el('h2', {}, text.title),
      el('p', {}, text.request),
      el('dl', {}, ...facts),
    ),
    el('details', {}, el('summary', {}, t('proof')), ...proof.filter((one) => one !== undefined)),
  ];
};
