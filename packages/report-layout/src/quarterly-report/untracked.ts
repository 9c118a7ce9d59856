import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import type { Block, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

/** The clauses that the report says nothing about. */
export const untrackedSections = (
  { untracked }: { untracked?: { title: string; text: string }[] | undefined },
  { lang }: Pick<Formatter, 'lang'>,
): Section[] => {
  if (!untracked) return [];
  const c = contractTermsMessages(lang);
  const blocks = untracked.flatMap(({ title, text }): Block[] => [
    { kind: 'heading', text: title },
    ...text.split(/\n+/).map((line): Block => ({ kind: 'text', text: line })),
  ]);
  return [{ title: c('untracked'), lead: c('untrackedHint'), blocks }];
};
