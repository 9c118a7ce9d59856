/** Separates what a reply adds from the text that it quotes. */

export type Folded = { text: string; quoted?: string };

/** Patterns match this form of a line: NFKC, without the bars of a table or the asterisks of bold text. */
const simplified = (line: string): string =>
  line
    .slice(0, 400)
    .normalize('NFKC')
    .replace(/[*\u200b\ufeff]/g, '')
    .replace(/^[\s|]+/, '')
    .trim();

const original =
  'original( message| mail| email)?|replied message|reply message|原始[邮郵]件|原始訊息|原始消息|原始邮件内容|原邮件|[邮郵]件原件|回复的原邮件|原始邮件信息|ursprüngliche nachricht|message d.origine|mensaje original|元のメッセージ';
const ruledSeparator = new RegExp(`^[-_=—]{2,} *(${original}) *[-_=—]{2,}`, 'i');
const bareSeparator = new RegExp(`^(${original})$`, 'i');
const rule = /^[-_=—─]{5,}$/;
const forwardMark =
  /^[>\s]*([-_=—]{2,} *(forwarded (message|mail)|转发的?邮件(信息)?|转发的原邮件|已转发邮件|轉寄的?郵件)|begin forwarded message:|下面是被转发的邮件:|开始转发邮件:|開始轉寄郵件:)/i;

const fromField = /^(发 ?件 ?人|發件人|发信人|寄件者|寄件人|差出人|from|von|de|sender) ?[:|]/i;
const otherFields = [
  /(?:^|\s)(发送时间|發送時間|发送日期|发件时间|寄件日期|傳送時間|已发送|日 ?期|时 ?间|送信日時|sent( time| at)?|send time|date|gesendet|envoyé) ?[:|]/i,
  /(?:^|\s)(收 ?件 ?人|收件者|收信人|宛先|to|an|à|recipient) ?[:|]/i,
  /(?:^|\s)(抄 ?送[人至]?|副本|cc) ?[:|]/i,
  /(?:^|\s)(主 ?[题題旨]|标题|件名|subject|betreff|objet) ?[:|]/i,
];

/** The sender and at least two more header fields, within eight lines of text. */
const startsHeaderBlock = (lines: readonly string[], at: number): boolean => {
  if (!fromField.test(lines[at] ?? '')) return false;
  const block = lines
    .slice(at, at + 24)
    .filter(Boolean)
    .slice(0, 8);
  const fields = otherFields.filter((field) => block.some((line) => field.test(line))).length;
  // From, To and Date alone may describe a stock transfer.
  return fields >= 3 || (fields === 2 && block.some((line) => /@|^(sent|subject|发|發|主|寄)/i.test(line)));
};

const wrote = /(写道|寫道|wrote|a écrit|escribió|のメッセージ) ?:$|^am .* schrieb.*:$/i;
const dateOrAddress = /\d{1,2}:\d\d|\d{4} ?[-/年]|\d,? \d{4}|[a-z] \d{4}|\d\/\d\d?\/\d\d|\w@\w/i;
const attributionStart = /^(on|am|le|el|at) |^在 ?\d|^\d{4} ?[-/年]|于 ?\d{4}|<\S+@/i;

/** How many lines "On DATE, NAME wrote:" takes if it starts here. Programs wrap it like any other text. */
const attributionLength = (lines: readonly string[], at: number): number => {
  let joined = '';
  for (let length = 1; length <= 3; length++) {
    const line = lines[at + length - 1] ?? '';
    if (line === '' || (length > 1 && /^(on|在) ?.*\d/i.test(line))) return 0;
    joined = `${joined} ${line}`.trim();
    if (wrote.test(joined) && dateOrAddress.test(joined))
      return attributionStart.test(joined) || length === 1 ? length : 0;
    if (!attributionStart.test(joined) || /[.。!?]$/.test(line)) return 0;
  }
  return 0;
};

/** Marks the place in converted HTML where the markup says that the rest is quoted. */
export const historyMark = '————————————————';

const isMarked = (line = ''): boolean => line.startsWith('>');

const nextText = (lines: readonly string[], from: number): number => {
  let at = from;
  while (lines[at] === '') at++;
  return at;
};

/** Whether everything from this line on is quoted, without a mark on each line. */
const startsHistory = (lines: readonly string[], at: number): boolean => {
  const line = lines[at] ?? '';
  if (line === historyMark) return true;
  // NetEase marks only the header of the quoted mail.
  if (isMarked(line))
    return (
      !isMarked(lines[at - 1]) &&
      ruledSeparator.test(line.replace(/^[>\s]+/, '')) &&
      /回复的|replied/i.test(line)
    );
  if (line === '') return false;
  if (ruledSeparator.test(line)) return !isMarked(lines[nextText(lines, at + 1)]);
  if (bareSeparator.test(line)) return lines.slice(at + 1, at + 7).some((next) => fromField.test(next));
  const length = attributionLength(lines, at);
  if (length > 0) return attributionStart.test(line) && !isMarked(lines[nextText(lines, at + length)]);
  return startsHeaderBlock(lines, at);
};

type Run = { from: number; to: number; introduced: boolean };

/** The runs of lines that are marked with `>`, each with the lines that introduce it. */
const markedRuns = (lines: readonly string[]): Run[] => {
  const runs: Run[] = [];
  for (let at = 0; at < lines.length; at++) {
    const intro = isMarked(lines[at])
      ? 0
      : attributionLength(lines, at) || Number(ruledSeparator.test(lines[at] ?? ''));
    const firstMarked = intro > 0 ? nextText(lines, at + intro) : at;
    if (!isMarked(lines[firstMarked])) continue;
    let to = firstMarked;
    while (isMarked(lines[nextText(lines, to)])) to = nextText(lines, to) + 1;
    const unmarked = lines.slice(firstMarked, firstMarked + 4).map((line) => line.replace(/^[>\s|]+/, ''));
    const introduced =
      intro > 0 ||
      unmarked.some((line) => wrote.test(line) || ruledSeparator.test(line) || fromField.test(line));
    runs.push({ from: at, to, introduced });
    at = to - 1;
  }
  return runs;
};

const joined = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .replace(/^\n+/, '')
    .trimEnd();

/**
 * Quotes between inline answers stay, because the answers make no sense without them. A forwarded message stays too,
 * and nothing is folded if no text would remain.
 */
export const foldQuotes = (text: string): Folded => {
  const lines = text.split('\n');
  const simple = lines.map(simplified);
  let end = simple.findIndex((_, at) => startsHistory(simple, at));
  if (end < 0) end = lines.length;
  else while (end > 0 && (simple[end - 1] === '' || rule.test(simple[end - 1] ?? ''))) end--;
  const head = simple.slice(0, end);
  const runs = markedRuns(head);
  const forwardAt = head.findIndex((line) => forwardMark.test(line));
  if (forwardAt >= 0 && forwardAt <= (runs[0]?.from ?? end) + 1) return { text };
  const isAnswered = ({ to }: Run): boolean => !/^(--)?$/.test(head[nextText(head, to)] ?? '');
  const inline = runs.filter(isAnswered).length > 1;
  const folded = runs.filter((run) => !isAnswered(run) || (run.introduced && !inline));
  const quotedAt = lines.map((_, at) => at >= end);
  for (const { from, to } of folded) quotedAt.fill(true, from, to);
  const added = joined(lines.filter((_, at) => !quotedAt[at]));
  const quoted = joined(lines.filter((_, at) => quotedAt[at]));
  return added === '' || quoted === '' ? { text } : { text: added, quoted };
};
