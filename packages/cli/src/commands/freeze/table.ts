import { at, type Json, textAt } from '../../json.ts';
import { renderFitted } from '../../output/fit.ts';
import { headingsOf } from '../../output/reader.ts';
import type { Reader } from '../../output/ticket.ts';
import { say } from '../../output/words.ts';
import { inLang } from '../release/table.ts';

/** `2026-02-16 - 2026-02-20`, `month-end cn-office -2 +1`, `holidays cn-office >=7 -1 +0` */
const whenOf = (freeze: Json): string => {
  const of = (field: string): string => textAt(freeze, 'when', field);
  if (of('kind') === 'span') return `${of('from')} - ${of('to')}`;
  const least = of('minDays') === '' ? '' : ` >=${of('minDays')}`;
  return `${of('kind')} ${of('calendar')}${least} -${of('before')} +${of('after')}`;
};

export const freezesTable = (freezes: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['id', 'name', 'holds', 'emergencies', 'customer', 'site']),
    freezes.map((freeze) => [
      textAt(freeze, 'id'),
      inLang(freeze, reader, 'name'),
      whenOf(freeze),
      say(reader.lang, at(freeze, 'emergency') === true ? 'mayPass' : 'wait'),
      textAt(freeze, 'customer'),
      textAt(freeze, 'site'),
    ]),
  );
