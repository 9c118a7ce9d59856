/** What the check of a plan leaves to whoever signs it. */
import { findingIn } from '@perennial/i18n/findings/told';
import { type Json, listAt, numberAt, textAt } from '../json.ts';
import { adviceOf } from './advice.ts';
import { plain } from './table.ts';
import { type Lang, say } from './words.ts';

/** One block of text, or none where there is nothing to weigh. */
export const upgradeWarningSheet = (warnings: Json | undefined, lang: Lang): string[] => {
  const items = listAt(warnings, 'items');
  if (items.length === 0) return [];
  const more = (numberAt(warnings, 'total') ?? 0) - items.length;
  return [
    [
      `${say(lang, 'planWarnings')} (${textAt(warnings, 'planHash').slice(0, 12)})`,
      ...items.map((one) => plain(`- ${findingIn(lang, adviceOf({ lang }, one).join(': '))}`)),
      ...(more > 0 ? [`  + ${more} ${say(lang, 'moreWarnings')}`] : []),
    ].join('\n'),
  ];
};
