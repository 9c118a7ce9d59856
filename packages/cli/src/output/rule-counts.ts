/** What the cleansing rules did to the values of a migration. */
import { type Json, listAt, textAt } from '../json.ts';
import { renderFitted } from './fit.ts';
import { shownCount } from './migration.ts';
import { headingsOf } from './reader.ts';
import type { Reader } from './ticket.ts';
import { say } from './words.ts';

/** Of the load, or of the rehearsal it names; nothing where no rule had anything to do. */
export const ruleCountsSheet = (run: Json, reader: Reader): string => {
  const items = listAt(run, 'ruleCounts', 'items');
  if (items.length === 0) return '';
  const load = textAt(run, 'ruleCounts', 'load');
  const rehearsal = /^rehearsal-(\d+)$/.exec(load)?.[1];
  const of = rehearsal === undefined ? '' : ` (${say(reader.lang, 'ofRehearsal')} ${rehearsal})`;
  const table = renderFitted(
    headingsOf(reader, ['table', 'cleansingRule', 'column', 'fixedValues', 'warnedValues', 'rejectedValues']),
    items.map((one) => [
      textAt(one, 'table'),
      textAt(one, 'rule'),
      textAt(one, 'column') || say(reader.lang, 'wholeRow'),
      ...['fixed', 'warned', 'rejected'].map((name) => shownCount(one, name)),
    ]),
  );
  return `${say(reader.lang, 'ruleCounts')}${of}\n${table}`;
};
