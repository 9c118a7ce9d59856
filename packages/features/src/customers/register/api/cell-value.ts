/** Turns the text of a cell into the value of its column. Text that cannot be converted stays, for the schema to refuse. */
import { isTimeZone } from '@perennial/domain/contracts/calendar/zone';
import { halfWidth } from '@perennial/domain/input/half-width';
import { plainName } from '@perennial/domain/input/nearest';
import { type Message, msg } from '@perennial/messages/message';
import { codeText, cutNumberMessage, isCutNumber, isScientific } from '@perennial/tabular/cell-text';
import { parseDateCell } from '@perennial/tabular/date-cell';
import { type DateOrder, instantText, parseTime } from '@perennial/tabular/dates';
import type { Column } from './columns.ts';

/** `value` undefined: the cell says `null`, which clears its field. */
export type CellResult = { value: unknown } | { fault: Message & { code: string } };

export type CellContext = { dateOrder: DateOrder | undefined; timeZone: string; stored: unknown };

const synonyms: Record<string, string> = {
  'standard': '标准 普通',
  'premium': '高级 尊享 重点',
  'zh-CN': 'zh cn chinese 中文 简体中文 汉语',
  'en': 'en-us en-gb english 英文 英语',
  'other': '其他 其它',
  'daily': '每日 每天',
  'off': '关闭',
  'span': '时间段 日期范围',
  'month-end': '月末 月结',
  'holidays': '节假日',
};

const placeholder = /^(-+|\/|无|暂无|n\/a)$/i;

/** Such a cell changes nothing. Outside free text, a dash or 无 is a way of leaving a cell empty. */
export const isEmptyCell = (text: string, { type, isList }: Column): boolean => {
  const code = codeText(text);
  return code === '' || ((type !== 'text' || isList) && placeholder.test(code));
};

export const choiceOf = (text: string, choices: readonly string[]): string =>
  choices.find((choice) =>
    [choice, ...(synonyms[choice]?.split(' ') ?? [])].some((word) => plainName(word) === plainName(text)),
  ) ?? text;

export const flagOf = (text: string): boolean | string => {
  if (/^(true|yes|y|1|on|是|启用|√|✓)$/i.test(text)) return true;
  return /^(false|no|n|0|off|否|停用|×)$/i.test(text) ? false : text;
};

const zones = new Map(Intl.supportedValuesOf('timeZone').map((zone) => [zone.toLowerCase(), zone]));

const timeZoneOf = (text: string): string => {
  if (/^(北京|中国|上海)(标准)?(时间)?$/.test(text)) return 'Asia/Shanghai';
  return isTimeZone(text) ? (zones.get(text.toLowerCase()) ?? text) : text;
};

const dateValue = (
  text: string,
  type: Column['type'],
  { dateOrder, timeZone, stored }: CellContext,
): CellResult => {
  const parsed = parseDateCell(text, dateOrder);
  if ('fault' in parsed) return parsed;
  if (type === 'date')
    return { value: parsed.time === undefined || /^[0:.]+$/.test(parsed.time) ? parsed.date : text };
  if (type === 'dateOrInstant' && parsed.time === undefined) return { value: parsed.date };
  const instant = instantText(parsed, timeZone);
  // The same instant with another offset is no change.
  return {
    value: typeof stored === 'string' && Date.parse(stored) === Date.parse(instant) ? stored : instant,
  };
};

const jsonOf = (text: string): CellResult => {
  if (!/^[[{]/.test(text)) return { value: text };
  try {
    return { value: JSON.parse(text) };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { fault: { code: 'json', ...msg('register.cellNotJson', { detail: error.message }) } };
  }
};

/** An employee number such as E001 becomes the id e001. */
export const idOf = (text: string): string => codeText(text).toLowerCase();

const itemOf = (text: string, { type, choices }: Column): string => {
  if (type === 'choice') return choiceOf(halfWidth(text), choices);
  return type === 'id' ? idOf(text) : text;
};

const rounded = (text: string): CellResult => ({
  fault: { code: 'rounded', ...cutNumberMessage(text) },
});

export const cellValue = (text: string, column: Column, context: CellContext): CellResult => {
  const { type, isList } = column;
  if (/^null$/i.test(text)) return { value: undefined };
  if (type !== 'integer' && isCutNumber(text)) return rounded(text);
  if (type === 'text' && !isList) return { value: text };
  const code = codeText(text);
  if (type === 'json' || (isList && text.startsWith('["'))) return jsonOf(text);
  if (isList) {
    const items = text.split(/[;,，；、|/\r\n]/).map((item) => itemOf(item.trim(), column));
    return { value: items.filter((item) => item !== '') };
  }
  if (isScientific(code)) return type === 'integer' ? { value: Number(code) } : rounded(text);
  switch (type) {
    case 'flag':
      return { value: flagOf(code) };
    case 'integer':
      return { value: /^\+?\d+([.,]0{1,2})?天?$/.test(code) ? Number.parseInt(code, 10) : code };
    case 'timeZone':
      return { value: timeZoneOf(code) };
    case 'time':
      return { value: parseTime(code)?.replace(/:00$/, '') ?? code };
    case 'date':
    case 'instant':
    case 'dateOrInstant':
      return dateValue(code, type, context);
    case 'code':
      return { value: code };
    default:
      return { value: itemOf(text, column) };
  }
};
