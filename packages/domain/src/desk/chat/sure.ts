/** Whether the chat is sure that an article answers a question. Search ranks well, but always has a first result. */
import { characterWeights, weightOfWord } from '../../platform/search/stop-words.ts';
import { foldTerm, synonymsIn, termPattern } from '../../platform/search/synonyms.ts';
import { isCode, stem, tokensOf } from '../../platform/search/terms.ts';
import { actionOf, mayBeOpposite } from './opposites.ts';

/** The text without its stop words and common words. */
const keywordsOf = (text: string): string =>
  tokensOf(text)
    .map((token) => {
      if ('parts' in token) return weightOfWord(token.parts.join('-')) < 1 ? '' : token.parts.join('-');
      const weights = characterWeights(token.han);
      return token.han.map((character, i) => (weights[i] === 1 ? character : ' ')).join('');
    })
    .join(' ');

/** A unit is a word, or a Han character. It is found if any of its keys is: for a character, a bigram that it is in. */
type Unit = { text: string; keys: string[]; weight: number; isHan?: true; code?: true };

/** `cancelled` and `cancel` are one word. */
const rootOf = (word: string): string => stem(word.toLowerCase()).replace(/(.)\1$/, '$1');

const unitsOf = (text: string): Unit[] =>
  tokensOf(text).flatMap((token): Unit[] => {
    if ('han' in token) {
      const { han } = token;
      return han.map((one, i) => ({
        text: one,
        keys: [
          ...(i > 0 ? [`${han[i - 1]}${one}`] : []),
          ...(i + 1 < han.length ? [`${one}${han[i + 1]}`] : []),
        ],
        weight: han.length === 1 ? 0.25 : 0.5,
        isHan: true,
      }));
    }
    const whole = token.parts.join('').toLowerCase();
    if (!isCode(whole))
      return token.parts.map((part) => ({ text: rootOf(part), keys: [rootOf(part)], weight: 1 }));
    return [
      { text: whole, keys: [whole], weight: 1, ...(/^[a-z]{2,}\d{3,}$/.test(whole) && { code: true }) },
    ];
  });

const keysOf = (text: string): Set<string> => new Set(unitsOf(text).flatMap(({ keys }) => keys));
const weightOf = (units: Unit[]): number => units.reduce((sum, { weight }) => sum + weight, 0);
const foundIn = (units: Unit[], keys: Set<string>): Unit[] =>
  units.filter((unit) => unit.keys.some((key) => keys.has(key)));

const shareIn = (units: Unit[], keys: Set<string>): number =>
  weightOf(foundIn(units, keys)) / (weightOf(units) || 1);

/** Only its context tells an error code from a model, lot or document number. */
const errorCode =
  /(?:(?<![上申填])报错?|提示|错误(?:代?码|号)?|异常|\b(?:error(?: code)?|fail(?:s|ed)? with|shows|says|raises))[\s:"“「(]{0,3}([a-z]{2,}[-_]?\d{3,})/g;

const errorCodesIn = (text: string): Set<string> =>
  keysOf(Array.from(text.matchAll(errorCode), ([, code]) => code).join(' '));

/** Replaces the question's terms by the synonyms that the title uses. */
const inWordsOf = (title: string, question: string, synonyms: readonly string[][]): string =>
  synonymsIn(question, synonyms)
    .filter(({ typed, other }) => !title.includes(typed) && termPattern(other).test(title))
    .reduce((text, { typed, other }) => text.replace(termPattern(typed), () => other), question);

/** Whether the two differ by one exchanged word, which is then what the question is about. */
const exchangesWord = (asked: Unit[], titled: Unit[]): boolean => {
  const sharedStart = (one: Unit[], other: Unit[]): number =>
    one.findIndex(({ text }, i) => text !== other[i]?.text);
  const [start, end] = [sharedStart(asked, titled), sharedStart(asked.toReversed(), titled.toReversed())];
  const middles = [asked, titled].map((units) => units.slice(start, units.length - end));
  return start >= 0 && end >= 0 && middles.every((units) => units.length > 0 && weightOf(units) <= 1);
};

/** Whether each begins with a word of its own, as 客户对账单 and 供应商对账单 do. That word is then its subject. */
const namesOtherSubject = (asked: Unit[], titled: Unit[]): boolean => {
  const leadsAlone = (own: Unit[], other: Unit[]): boolean => {
    const [firstShared] = foundIn(own, new Set(other.flatMap(({ keys }) => keys)));
    return (
      firstShared !== undefined &&
      weightOf(own.slice(0, own.indexOf(firstShared)).filter(({ isHan }) => isHan)) >= 1
    );
  };
  return leadsAlone(asked, titled) && leadsAlone(titled, asked);
};

const lacksAction = (howTo: string, keys: Set<string>): boolean => {
  const action = actionOf(howTo) ?? '';
  return keywordsOf(action).trim() !== '' && shareIn(unitsOf(action), keys) < 1;
};

const minAgreement = 0.56;

/**
 * Weighs the share of the question that the article contains, and the share of the title that the question contains. A long
 * article contains most words of many questions, so the title must agree too. Never true if the action may differ.
 */
export const answersSurely = (
  typed: string,
  article: { title: string; text: string },
  synonyms: readonly string[][],
): boolean => {
  const title = foldTerm(article.title);
  const content = `${title}\n${foldTerm(article.text)}`;
  const question = inWordsOf(title, foldTerm(typed), synonyms);
  if (mayBeOpposite(question, title)) return false;
  const [asked, titled] = [unitsOf(keywordsOf(question)), unitsOf(keywordsOf(title))];
  const [questionKeys, contentKeys] = [keysOf(question), keysOf(content)];
  const found = foundIn(asked, contentKeys);
  const codes = found.filter(({ code }) => code);
  // An error code identifies a problem by itself.
  if (foundIn(codes, errorCodesIn(`${question}.\n${content}`)).length > 0) return true;
  const [ofQuestion, ofTitle] = [shareIn(asked, contentKeys), shareIn(titled, questionKeys)];
  const sharesOnlyTopic = weightOf(found) < 1.5 && ofTitle < 0.6;
  const sharesOnlyDevice = codes.length > 0 && ofQuestion < 1 && ofTitle < 0.8;
  const isOtherAction =
    exchangesWord(asked, titled) || lacksAction(title, questionKeys) || lacksAction(question, contentKeys);
  if (sharesOnlyTopic || sharesOnlyDevice || isOtherAction || namesOtherSubject(asked, titled)) return false;
  return 0.65 * ofQuestion + 0.35 * ofTitle >= minAgreement;
};
