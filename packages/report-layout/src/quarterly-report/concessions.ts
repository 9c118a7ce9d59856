import type { ConcessionFact } from '@perennial/domain/concession/rules';
import { concessionMessages } from '@perennial/messages/concession';
import type { Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

export const concessionsSection = (
  { concessions }: { concessions?: ConcessionFact[] | undefined },
  { lang, at }: Pick<Formatter, 'lang' | 'at'>,
): Section | undefined => {
  if (!concessions) return undefined;
  const t = concessionMessages(lang);
  const rows = concessions.map(({ statement, approval, signedBy, signedAt }) => [
    { text: statement[lang].replaceAll('\n', ' · '), note: approval },
    { text: signedBy.name, note: at(signedAt) },
  ]);
  return {
    title: t('title'),
    lead: t('lead'),
    blocks: [{ kind: 'table', columns: [{ title: t('change'), share: 76 }, { title: t('signedBy') }], rows }],
  };
};
