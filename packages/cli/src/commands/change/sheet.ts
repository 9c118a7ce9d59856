import { type Json, listAt, textAt } from '../../json.ts';
import { plain, renderFacts } from '../../output/table.ts';
import type { Reader } from '../../output/ticket.ts';
import { shownInstant } from '../../output/time.ts';
import { say } from '../../output/words.ts';

const joined = (change: Json, field: string): string =>
  listAt(change, field)
    .map((one) => String(one))
    .join(', ');

export const changeSheet = (change: Json, { lang, timeZone }: Reader): string => {
  const of = (...path: string[]): string => textAt(change, ...path);
  const at = (...path: string[]): string => (of(...path) === '' ? '' : shownInstant(of(...path), timeZone));
  const checks = listAt(change, 'checks').map(
    (check) => `${textAt(check, 'kind')} ${textAt(check, 'result')}`,
  );
  const { length } = checks;
  return [
    `${of('no')} ${plain(of('title'))}`,
    '',
    renderFacts([
      [say(lang, 'state'), of('state')],
      [say(lang, 'kind'), of('kind')],
      [say(lang, 'risk'), of('risk')],
      [say(lang, 'model'), of('model')],
      [say(lang, 'because'), of('reason')],
      [say(lang, 'site'), joined(change, 'sites')],
      [say(lang, 'module'), joined(change, 'modules')],
      [say(lang, 'items'), joined(change, 'items')],
      [say(lang, 'impact'), of('impact')],
      [say(lang, 'wayBack'), of('rollbackPlan')],
      [say(lang, 'approvalNo'), of('approval')],
      [say(lang, 'actor'), of('executor', 'name')],
      [say(lang, 'checks'), length === 0 ? '' : checks.join(', ')],
      [say(lang, 'rolledBack'), `${of('rollback', 'result')} ${of('rollback', 'reason')}`.trim()],
      [say(lang, 'looksAgain'), `${at('effectiveness', 'dueAt')} ${of('effectiveness', 'result')}`.trim()],
      [say(lang, 'next'), joined(change, 'next')],
    ]),
  ].join('\n');
};
