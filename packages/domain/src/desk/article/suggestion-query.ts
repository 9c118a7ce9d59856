/**
 * The query for articles and tickets that resemble a text. Users rarely choose an article's own words, so a small share of
 * matching terms must do. A long query would lower the share that a good match reaches, and the start of a ticket says what
 * it is about.
 */
export const suggestionQuery = (text: string): { q: string; limit: number; minCoverage: number } => ({
  q: text.slice(0, 120),
  limit: 3,
  minCoverage: 0.06,
});
