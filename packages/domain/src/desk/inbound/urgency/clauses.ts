/** Splits a message into clauses, and finds the roles of their words. */
import { simplify } from '../../../platform/search/simplify.ts';
import { type Role, roles } from './roles.ts';

export type Clause = ReadonlySet<Role>;

/** From each end of a message. The middle of a longer one is a log or a quote. */
const maxCharacters = 4_000;

const sentenceEnd = /[。!?;\n]|\.(?!\w)/;
const clauseEnd =
  /[,:]|(?<=\p{sc=Han}) (?=\p{sc=Han})|\bbut\b|但是?|不过|(?=请(?!问))|(?=\bplease\b)|(?<=了)(?=今天|现在|又)/u;

export const words = new Intl.Segmenter('zh', { granularity: 'word' });

/** Chinese has no spaces: 当机器 ("when the machine") contains 当机 ("crash") without containing that word. */
const endsWord = (clause: string, end: number): boolean =>
  end === clause.length ||
  /^\P{sc=Han}|^[了啦啊]/u.test(clause.slice(end)) ||
  words.segment(clause).containing(end)?.index === end;

const rolesIn = (clause: string): Set<Role> => {
  const has = (role: Role): boolean =>
    role === 'crash'
      ? [...clause.matchAll(roles.crash)].some(({ 0: word, index }) => endsWord(clause, index + word.length))
      : clause.search(roles[role]) >= 0;
  return new Set((Object.keys(roles) as Role[]).filter(has));
};

/** A company adds it to every mail. */
const legalFooter =
  /(?:this (?:e-?mail|message)[^.\n]{0,80}confidential|if you (?:are not the intended|have received this)|[本此]邮件[^。\n]{0,40}[保机]密|如果?您[错误]收)[^.。\n]*/g;

/** In lower case and simplified characters, without links, legal footers and struck-out text. */
export const plainText = (text: string): string => {
  const ends =
    text.length > 2 * maxCharacters ? `${text.slice(0, maxCharacters)}\n${text.slice(-maxCharacters)}` : text;
  const plain = simplify(ends.normalize('NFKC').toLowerCase())
    .replaceAll('’', "'")
    .replace(legalFooter, '')
    .replace(/~~[^~\n]+~~|https?:\/\/[!-~]+/g, ' ');
  // A subject is often repeated as the first line.
  return [...new Set(plain.split('\n').map((line) => line.trim()))].join('\n').trim();
};

/** The supposed part of a sentence is one clause that has no other role. */
export const clausesOf = (plain: string): Clause[] =>
  plain.split(sentenceEnd).flatMap((sentence) => {
    const supposedFrom = sentence.search(roles.supposed);
    const stated = supposedFrom < 0 ? sentence : sentence.slice(0, supposedFrom);
    const clauses = stated
      .split(clauseEnd)
      .map((clause) => clause.trim())
      .filter(Boolean)
      .map(rolesIn);
    return supposedFrom < 0 ? clauses : [...clauses, new Set<Role>(['supposed'])];
  });
