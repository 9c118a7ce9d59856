import { type Json, listAt, textAt } from '../../json.ts';
import { renderFitted } from '../../output/fit.ts';
import { headingsOf } from '../../output/reader.ts';
import { plain, renderFacts } from '../../output/table.ts';
import type { Reader } from '../../output/ticket.ts';
import { shownInstant } from '../../output/time.ts';
import { say } from '../../output/words.ts';
import { inLang } from '../release/table.ts';

const at = (notice: Json, { timeZone }: Reader, ...path: string[]): string => {
  const text = textAt(notice, ...path);
  return text === '' ? '' : shownInstant(text, timeZone);
};

export const noticesTable = (notices: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['no', 'customer', 'about', 'notBefore', 'acknowledgeBy', 'acknowledged', 'title']),
    notices.map((notice) => [
      textAt(notice, 'no'),
      textAt(notice, 'customer'),
      textAt(notice, 'subject', 'id'),
      textAt(notice, 'calledOffAt') === ''
        ? at(notice, reader, 'earliestStart')
        : say(reader.lang, 'calledOff'),
      at(notice, reader, 'acknowledgeBy'),
      at(notice, reader, 'acknowledged', 'at'),
      inLang(notice, reader, 'title'),
    ]),
  );

export const noticeSheet = (notice: Json, reader: Reader): string => {
  const word = (name: Parameters<typeof say>[1]) => say(reader.lang, name);
  return [
    `${textAt(notice, 'no')} ${plain(inLang(notice, reader, 'title'))}`,
    '',
    renderFacts([
      [word('customer'), textAt(notice, 'customer')],
      [word('about'), textAt(notice, 'subject', 'id')],
      [word('site'), listAt(notice, 'sites').map(String).join(', ')],
      [word('impact'), textAt(notice, 'impact')],
      [word('notBefore'), at(notice, reader, 'earliestStart')],
      [word('acknowledgeBy'), at(notice, reader, 'acknowledgeBy')],
      [
        word('acknowledged'),
        `${at(notice, reader, 'acknowledged', 'at')} ${textAt(notice, 'acknowledged', 'note')}`.trim(),
      ],
      [word('escalated'), at(notice, reader, 'escalatedAt')],
      [word('calledOff'), at(notice, reader, 'calledOffAt')],
    ]),
  ].join('\n');
};
