/** How sure the chat is that an article answers a question. Search ranks well, but always has a first result. */
import { isCode, normalize, stem, tokensOf } from '../search/terms.ts';

/** Words that make a sentence a question or a complaint, whatever it is about. */
const filler = [
  /为什么|为啥|怎么样?办?|怎样|如何|什么|哪[里儿个些]?|能不能|可不可以|可以|是不是|是否|有没有|多少|多久|应该|需要|我们|我想|请问?|帮忙|一下|系统|问题|出现|提示|报错|无法|不能|不了|没有|已经|现在|今天|总是|一直|时候|处理|解决|操作|进行|设置|原因|回事|谢谢|[你您]好|[的了吗呢吧啊我在是要能会把被都还就也和让给到个]/g,
  /\b(?:an?|the|is|are|was|were|be|been|am|to|of|in|on|at|for|from|by|as|and|or|but|if|so|its?|we|i|our|my|me|us|you|your|this|that|there|not|no|can|cannot|could|would|should|will|(?:can|don|doesn|didn|won|isn|aren)['’]?t|does|do|did|has|have|had|how|why|when|what|where|which|who|with|after|since|please|help|thanks|hello|hi|today|problem|issue|error|system|get|gets|got|want|need|way|keeps?|says?|shows?|any|some|all|up|out|just|still|possible|too)\b/gi,
];

export const keywordsOf = (question: string): string =>
  filler.reduce((rest, words) => rest.replace(words, ' '), normalize(question.slice(0, 400)));

/** A unit is a word, or a Han character. It is found if any of its keys is: for a character, a bigram that it is in. */
type Unit = { keys: string[]; weight: number; code?: true };

/** `cancelled` and `cancel` are one word. */
const rootOf = (word: string): string => stem(word.toLowerCase()).replace(/(.)\1$/, '$1');

const unitsOf = (text: string): Unit[] =>
  tokensOf(text).flatMap((token): Unit[] => {
    if ('han' in token) {
      const { han } = token;
      return han.map((one, i) => ({
        keys: [
          ...(i > 0 ? [`${han[i - 1]}${one}`] : []),
          ...(i + 1 < han.length ? [`${one}${han[i + 1]}`] : []),
        ],
        weight: han.length === 1 ? 0.25 : 0.5,
      }));
    }
    const whole = token.parts.join('').toLowerCase();
    if (!isCode(whole)) return token.parts.map((part) => ({ keys: [rootOf(part)], weight: 1 }));
    return [{ keys: [whole], weight: 1, ...(/^[a-z]{2,}\d{3,}$/.test(whole) && { code: true }) }];
  });

const keysOf = (text: string): Set<string> => new Set(unitsOf(text).flatMap(({ keys }) => keys));
const weightOf = (units: Unit[]): number => units.reduce((sum, { weight }) => sum + weight, 0);
const foundIn = (units: Unit[], keys: Set<string>): Unit[] =>
  units.filter((unit) => unit.keys.some((key) => keys.has(key)));

/** Below this, the chat says that it does not know. */
export const minConfidence = 0.56;

/**
 * From 0 to 1: the share of the question that the article contains, and the share of the title that the question
 * contains. A long article contains most words of many questions, so the title must agree too.
 */
export const confidenceOf = (question: string, { title, text }: { title: string; text: string }): number => {
  const asked = unitsOf(keywordsOf(question));
  const found = foundIn(asked, keysOf(`${title}\n${text}`));
  // An error code identifies a problem by itself.
  if (found.some(({ code }) => code)) return 1;
  const titleUnits = unitsOf(keywordsOf(title));
  const ofTitle = weightOf(foundIn(titleUnits, keysOf(question))) / (weightOf(titleUnits) || 1);
  const ofQuestion = weightOf(found) / (weightOf(asked) || 1);
  // One shared word is a topic, not an answer, unless it is most of the title.
  if (weightOf(found) < 1.5 && ofTitle < 0.6) return 0;
  return 0.65 * ofQuestion + 0.35 * ofTitle;
};
