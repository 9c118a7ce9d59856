/** Turns the text of a ticket into a query for similar articles and tickets. */

/** Words of almost any support request. A vendor's few articles are too small a sample for the ranking to discount them. */
const boilerplate = [
  /无法|不能|不了|不行|没有|问题|出现|报错|提示|系统|麻烦|帮忙|尽快|处理|解决|着急|谢谢|[你您]好|请问?|一下|[今昨]天|[上下]午|开始|我们|同事|已经|可以|能不能|怎么|怎样|如何|为什么|什么|哪里|时候|[的了吗呢]/g,
  /\b(?:an?|the|is|are|was|be|to|of|in|on|at|for|and|or|it|we|i|our|my|this|that|not|no|can|cannot|does|do|how|why|when|with|after|since|please|help|thanks|hello|hi|today|problem|issue|error)\b/gi,
];

/**
 * Users rarely choose an article's own words, so a small share of matching terms must do. A long query would lower the
 * share that a good match reaches, and the start of a ticket says what it is about.
 */
export const suggestionQuery = (text: string): { q: string; limit: number; minCoverage: number } => ({
  q: boilerplate.reduce((rest, words) => rest.replace(words, ' '), text.slice(0, 120)),
  limit: 3,
  minCoverage: 0.06,
});
