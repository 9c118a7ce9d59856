/** Recognises how mail programs introduce and mark a quote. That is only a guess; `fold.ts` decides what is hidden. */

/** Patterns match this form of a line: NFKC, without quote marks, the bars of a table or the asterisks of bold text. */
export const simplified = (line: string): string =>
  line
    .slice(0, 400)
    .normalize('NFKC')
    .replace(/[*\u200b\ufeff]/g, '')
    .replace(/^[\s|>]+/, '')
    .trim();

const original =
  'original( message| mail| email)?|replied message|reply message|原始[邮郵]件|原始訊息|原始消息|原始邮件内容|原邮件|[邮郵]件原件|回复的原邮件|原始邮件信息|ursprüngliche nachricht|message d.origine|mensaje original|元のメッセージ';
const forwarded =
  'forwarded (message|mail)|转发的?邮件(信息)?|转发的原邮件|已转发邮件|轉寄的?郵件|begin forwarded message|下面是被转发的邮件|开始转发邮件|開始轉寄郵件';
const separator = new RegExp(`^[-_=— ]*(${original}|${forwarded})[-_=—: ]*$`, 'i');
const rule = /^[-_=—─]{5,}$/;

/** A line that only sets a quote off. */
export const isSeparator = (line: string): boolean => rule.test(line) || separator.test(line);

const fieldNames = {
  from: '发 ?件 ?人|發件人|发信人|寄件者|寄件人|差出人|from|von|de|sender',
  date: '发送时间|發送時間|发送日期|发件时间|寄件日期|傳送時間|已发送|日 ?期|时 ?间|送信日時|sent(?: time| at)?|send time|date|gesendet|envoyé',
  to: '收 ?件 ?人|收件者|收信人|宛先|to|an|à|recipient',
  cc: '抄 ?送[人至]?|副本|cc|reply-to|回复地址',
  subject: '主 ?[题題旨]|标题|件名|subject|betreff|objet',
};
const fieldStart = new RegExp(
  `^(?:${Object.entries(fieldNames)
    .map(([name, words]) => `(?<${name}>${words})`)
    .join('|')}) ?[:|][ |]*`,
  'i',
);

/** A header field as a mail program prints it above a quote. */
export const fieldIn = (line = ''): { name: string; value: string } | undefined => {
  const match = fieldStart.exec(line);
  const name = match && Object.keys(fieldNames).find((one) => match.groups?.[one]);
  return match && name ? { name, value: line.slice(match[0].length).replace(/ \|$/, '') } : undefined;
};

/** The sender and at least two more header fields, within eight lines of text. */
export const startsHeaderBlock = (lines: readonly string[], at: number): boolean => {
  if (fieldIn(lines[at])?.name !== 'from') return false;
  const block = lines
    .slice(at, at + 24)
    .filter(Boolean)
    .slice(0, 8);
  return new Set(block.flatMap((line) => fieldIn(line)?.name ?? [])).size >= 3;
};

const wrote = /(写道|寫道|wrote|a écrit|escribió|のメッセージ) ?:$|^am .* schrieb.*:$/i;
const dateOrAddress = /\d{1,2}:\d\d|\d{4} ?[-/年]|\d,? \d{4}|[a-z] \d{4}|\d\/\d\d?\/\d\d|\w@\w/i;
const attributionStart = /^(on|am|le|el|at) |^在 ?\d|^\d{4} ?[-/年]|于 ?\d{4}|<\S+@/i;

/** How many lines "On DATE, NAME wrote:" takes if it starts here. Programs wrap it like any other text. */
export const attributionLength = (lines: readonly string[], at: number): number => {
  // Most lines end here, before the slower patterns.
  if (!lines.slice(at, at + 3).some((line) => line.endsWith(':'))) return 0;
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

/** For each line, whether it may be quoted: it is marked with `>`, or comes after the introduction of a quote. */
export const quotedLines = (lines: readonly string[], simple = lines.map(simplified)): boolean[] => {
  const start = simple.findIndex(
    (line, at) => isSeparator(line) || attributionLength(simple, at) > 0 || startsHeaderBlock(simple, at),
  );
  return lines.map((line, at) => (start >= 0 && at >= start) || line.trimStart().startsWith('>'));
};

/** Like `quotedLines`, but a rule starts a quote only above a header field: senders also draw one above a log or a list. */
const introducedQuoteLines = (lines: readonly string[]): boolean[] => {
  const simple = lines.map(simplified);
  const isOwnRule = (line: string, at: number): boolean =>
    rule.test(line) && !fieldIn(simple.slice(at + 1, at + 4).find(Boolean));
  return quotedLines(
    lines,
    simple.map((line, at) => (isOwnRule(line, at) ? '' : line)),
  );
};

/** The most lines from "On Monday, … wrote:" to the first quoted one. */
const introductionLines = 4;

/** A quote without `>` runs to the end, so it may hold words of the sender. Below a marked one, those are `own`. */
export const splitQuotes = (text: string): { own: string; quoted: string } => {
  const lines = text.split('\n');
  const toTheEnd = introducedQuoteLines(lines);
  const marked = lines.map((line) => line.trimStart().startsWith('>'));
  const start = toTheEnd.findIndex((isQuoted, at) => isQuoted && !marked[at]);
  const introduction = marked.slice(start, start + introductionLines).indexOf(true);
  const isQuoted = (at: number): boolean | undefined =>
    introduction < 0 ? toTheEnd[at] : marked[at] || (at >= start && at < start + introduction);
  const joined = (wanted: boolean): string =>
    lines
      .filter((_, at) => isQuoted(at) === wanted)
      .join('\n')
      .trim();
  return { own: joined(false), quoted: joined(true) };
};
