/** Removes a signature line by line. A postscript may follow it, so nothing is removed for its position alone. */
import { surnames } from './read-text.ts';

const closing =
  /^(?:-+|_+|(?:(?:best|kind|warm) )?regards|best(?: wishes)?|br|sincerely|sent from my \w+|(?:get|获取) ?outlook (?:for )?\w+|发自我的 ?(?:\w+|.{0,4}手机|企业微信)|此致|敬礼|祝好|顺祝商祺)[,.!。]?$/i;

const contacts =
  /\b(?:tel|phone|mobile|mob|cell|fax|e-?mail|web|ext|[tmefw])[.:]+|(?:联系)?电话|手机|传真|邮箱|网址|分机|[+(]?\d[\d ()-]{7,20}|[\w.+-]+@[\w.-]+|(?:https?:\/\/|www\.)[!-~]+|\[[^\]]{1,240}\]/gi;
const address = /^(?:(?:公司)?地址|add(?:ress)?|邮编) ?:/i;

const post =
  /^[\p{sc=Han}a-z()]{0,24}(?:部|科|室|组|处|中心|车间|公司|集团|厂|医院|医疗|器械|科技|经理|主管|总监|专员|工程师|主任|会计|助理|[管文检]员|[部科组厂]长)$/iu;
const chineseName = new RegExp(`^(?!谢[谢了啦])[${surnames}]\\p{sc=Han}{1,2}$`, 'u');
/** Names, posts and firms are written in capitals. */
const capitalized = /^(?:\p{Lu}[\p{L}.'-]*|of|and|&)$/u;

/** A sentence has these, and a signature has not. */
const sentence =
  /[?!。]|[请不没未无还仍又了吗要需但错坏找问给发改]\p{sc=Han}|[了吗]$|\b(?:please|pls|still|not|no|but|also|ps|p\.s|call|urgent|asap|broken|down|wrong|error|fail\w*|help|again|need\w*|when|why|how)\b/iu;
/** Words of firms' names that have a sign of a sentence. */
const firmWords = /研发|开发|发展|无锡|无菌/g;

export const withoutSignature = (text: string, names: readonly (string | undefined)[]): string => {
  const own = names.flatMap((name) => name?.normalize('NFKC') || []);
  const lines = text.split('\n');
  const plain = lines.map((line) => line.slice(0, 300).normalize('NFKC').trim());
  const withoutNames = (line: string): string => own.reduce((rest, name) => rest.replace(name, ' '), line);
  const partsOf = (line: string): string[] =>
    withoutNames(line)
      .replace(contacts, ' ')
      .split(/[\s|,/·•:<>-]+/)
      .filter(Boolean);
  const isPart = (part: string): boolean =>
    post.test(part) || chineseName.test(part) || capitalized.test(part);
  const fits = (line = ''): boolean => {
    const parts = partsOf(line);
    return (
      closing.test(line) ||
      (!sentence.test(parts.join(' ').replace(firmWords, '')) && (address.test(line) || parts.every(isPart)))
    );
  };
  // The registers may have the name in pinyin. A word that only looks like one has no post or number near it.
  const hasOtherName = (at: number): boolean => {
    const near = plain.slice(at, at + 3).join(' ');
    return (
      partsOf(plain[at] ?? '').some((part) => chineseName.test(part)) &&
      (near.search(contacts) >= 0 || partsOf(near).some((part) => post.test(part)))
    );
  };
  const start = plain.findIndex(
    (line, at) => fits(line) && (closing.test(line) || withoutNames(line) !== line || hasOtherName(at)),
  );
  return lines.filter((_, at) => start < 0 || at < start || !fits(plain[at])).join('\n');
};
