/** What a status column says about a contract's term. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { addDays, earlier } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { ContractEntry } from './read-contracts.ts';
import { lenient, type Reading, readDate } from './read-term.ts';

const statusWords = Object.entries({
  void: /^(已?作废|无效|草稿|[未待]签[订约署]?|洽谈中?|void|draft|unsigned)$/i,
  terminated:
    /^((合同)?已?于?(提前)?(终止|解除|解约|取消|流失|停服|停止服务)(合同|合作)?|terminated|cancell?ed)$/i,
  expired: /^(已?(到期|过期|结束|完成|完结|失效)|履行完毕|expired|ended|completed)$/i,
  running:
    /^((执行|履行|履约|服务|进行|生效|合作)中|正常|有效|在保|在服|已?(生效|签订|签约)|新签|[已待]?续[签约]中?|即将到期|active|running|current|valid|signed|renewed)$/i,
});

const dateInText = /\d{4}[-/.年]\d\d?[-/.月]\d\d?日?/;

/**
 * The contract's last day, or undefined if it never ran. `endedOn` is the day that an earlier import has assumed, which a
 * later one must not move.
 */
export const readLastDay = (
  { from, to, rows }: ContractEntry,
  reading: Reading,
  endedOn?: string,
): string | undefined => {
  const { note, today, moneyOn = today } = reading;
  const row = rows.findLast(({ values }) => values.status ?? values.endedOn);
  if (!row) return to;
  const { status: text = '' } = row.values;
  const cell = row.cell('status', 'endedOn');
  const word = halfWidth(text)
    .replace(dateInText, '')
    .replaceAll(/\(.*\)|[,;].*|\s/g, '');
  const [status] = statusWords.find(([, words]) => words.test(word)) ?? [];
  if (text && !status) note(cell, msg('workbook.statusIgnored', { text }));
  if (status === 'expired' && to >= today) note(cell, msg('workbook.notExpired', { text, to }));
  const inStatus = status === 'terminated' ? dateInText.exec(halfWidth(text))?.[0] : undefined;
  const stated = readDate(row, 'endedOn', lenient(reading), row.values.endedOn ?? inStatus);
  const assumed = status === 'terminated' ? (endedOn ?? earlier(moneyOn, addDays(today, -1))) : to;
  const date = earlier(to, stated ?? assumed);
  if (status === 'void' || date < from) return note(cell, msg('workbook.neverRan'), 'skipped');
  if (date < to) note(cell, msg(stated ? 'workbook.endedEarly' : 'workbook.endAssumed', { date }));
  return date;
};
