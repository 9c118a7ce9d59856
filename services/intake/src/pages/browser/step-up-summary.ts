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
  const list = el('dl', {}, ...facts);
  const brief = text.brief && el('ul', {}, ...text.brief.map((line) => el('li', {}, line)));
  const folded = [brief && el('section', { class: 'basis' }, list), ...proof];
  return [
    el('section', { class: 'basis' }, el('h2', {}, text.title), el('p', {}, text.request), brief ?? list),
    el('details', {}, el('summary', {}, t('proof')), ...folded.filter((one) => one !== undefined)),
  ];
};
