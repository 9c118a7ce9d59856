import type { ConcessionFact } from '@perennial/domain/contracts/concession/rules';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import type { Block, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

/** An overview, and the signed texts in the appendix. */
export const concessionSections = (
  { concessions }: { concessions?: ConcessionFact[] | undefined },
  { lang, l, at, money }: Formatter,
): Section[] => {
  if (!concessions) return [];
  const t = concessionMessages(lang);
  const titleOf = (kind: string, i: number): string => `${i + 1}. ${l('concession', { kind })}`;
  const overview: Block = {
    kind: 'table',
    columns: [
      { title: t('change') },
      { title: t('signedBy') },
      { title: l('concessionCost'), align: 'end', primary: true },
    ],
    rows: concessions.map(({ kind, cost, signedBy, signedAt }, i) => [
      titleOf(kind, i),
      { text: signedBy.name, note: at(signedAt) },
      cost ? money(cost.amount, cost.currency) : l('notPriced'),
    ]),
  };
  const texts = concessions.flatMap(({ kind, statement, approval }, i): Block[] => [
    { kind: 'heading', text: titleOf(kind, i) },
    ...[...statement[lang].split('\n'), approval].map((text): Block => ({ kind: 'text', text })),
  ]);
  return [
    { title: t('title'), lead: t('lead'), blocks: [overview] },
    { title: l('concessionTexts'), appendix: true, blocks: texts },
  ];
};
