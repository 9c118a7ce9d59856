/**
 * Turns other systems' markup into plain text. What is not clearly markup stays: Markdown converters also rewrite
 * `lot_no_old` and `3*4*5`.
 */

const verbatim =
  /\{(code|noformat)(?::[^{}\n]*)?\}\n?(.*?)\n?\{\1\}|\{\{([^\n]{1,500}?)\}\}(?!\})|\\([*_{}[\]!|+~^#-])/gs;

/** Jira takes a mark for formatting only at the edges of words, or in braces. */
const marked = (mark: string): RegExp =>
  new RegExp(
    String.raw`\{[${mark}]\}(.{1,500}?)\{[${mark}]\}|(?<=^|[\s(|，。：；（])[${mark}](?![\s,)])([^${mark}\n]{1,500})(?<![\s(])[${mark}](?=$|[\s).,:;!?|，。：；）])`,
    'g',
  );
const [bold, italic, underlined, struck] = [marked('*'), marked('_'), marked('+'), marked('-')];

const numbered = (list: string): string => {
  const counts: number[] = [];
  return list.replace(/^ ?([#*]{1,6}) /gm, (_, marks: string) => {
    const depth = marks.length - 1;
    counts.length = depth + 1;
    counts[depth] = (counts[depth] ?? 0) + 1;
    return `${'  '.repeat(depth)}${marks.endsWith('#') ? `${counts[depth]}.` : '•'} `;
  });
};

export const fromJiraMarkup = (text: string, nameOf: (account: string) => string): string => {
  const kept: string[] = [];
  return (
    text
      .replace(/\r\n/g, '\n')
      // U+FDD0 is a noncharacter, which Unicode reserves for uses like this one.
      .replace(
        verbatim,
        (_, _tag, block, inline, escaped) => `\ufdd0${kept.push(block ?? inline ?? escaped) - 1}\ufdd0`,
      )
      .replace(/\{panel:[^{}\n]{0,200}?title=([^|{}]{0,200})(?:\|[^{}]{0,200})?\}/g, '$1\n')
      .replace(/\{(?:color|panel|quote|anchor)(?::[^{}\n]*)?\}|^h[1-6]\. /gm, '')
      .replace(/^bq\. /gm, '> ')
      .replace(/(?:^ ?[#*]{1,6} .*\n?)+/gm, numbered)
      .replace(/\[~(?:accountid:)?([^[\]\n]+)\]/g, (_, account: string) => `@${nameOf(account)}`)
      .replace(/\[(?:([^[\]|\n]*)\|)?((?:https?|mailto):[^[\]|\s]+)(?:\|[\w-]+)?\]/g, (_, label, url) =>
        label && label !== url ? `${label} (${url})` : url,
      )
      .replace(
        /!(?!\s)([^!|\n]{1,300}\.(?:png|jpe?g|gif|bmp|webp|svg|mp4|mov))(?:\|[^!\n]*)?!|\[\^([^[\]\n]+\.\w{1,5})\]/gi,
        '[$1$2]',
      )
      .replace(bold, '$1$2')
      .replace(italic, '$1$2')
      .replace(underlined, '$1$2')
      .replace(struck, '~~$1$2~~')
      .replace(/\^([-+]?\d+)\^/g, '^$1')
      .replace(/^\|\|.*/gm, (heading) => heading.replaceAll('||', '|'))
      .replace(/ \\\\(?: |$)/gm, '\n')
      .replace(/\ufdd0(\d+)\ufdd0/g, (all, i: string) => kept[Number(i)] ?? all)
  );
};

const entities: Record<string, string> = {
  nbsp: ' ',
  lt: '<',
  gt: '>',
  quot: '"',
  amp: '&',
  '#039': "'",
  '#39': "'",
};

/** ZenTao's cells mix plain lines with its editor's tags, so an HTML parser would drop line breaks and pasted XML. */
export const fromZentaoMarkup = (text: string): string =>
  text
    .replace(/(?:<br ?\/?>|<\/(?:p|div|li|tr|h\d)>)(?:\r?\n)?/g, '\n')
    .replace(/<\/t[dh]>/g, ' | ')
    .replace(/<\/?(?:s|del|strike)>/g, '~~')
    .replace(/<sup>/g, '^')
    .replace(/<(?:img|a) [^<>]{0,200}?(?:src|href)=["']([^"'<>]*)["'][^<>]*>/g, '[$1] ')
    .replace(
      /<\/?(?:p|div|span|strong|em|[abiu]|sup|font|[ou]l|li|h\d|table|tbody|t[rdh])(?: [\w-]+=[^<>]*)?>/g,
      '',
    )
    .replace(/&(nbsp|lt|gt|quot|amp|#0?39);/g, (all, name: string) => entities[name] ?? all)
    .trim();
