/** The worst first. An unrated advisory ranks above a medium one, because it may be worse. */
export const severities = ['critical', 'high', 'unrated', 'medium', 'low'] as const;
export type Severity = (typeof severities)[number];

export const defaultPatchDays = { critical: 7, high: 30, medium: 90, low: 180 };

const impact = { H: 0.56, L: 0.22, N: 0 };

/** The base score of a CVSS 3 vector: https://www.first.org/cvss/v3.1/specification-document, section 7.1. */
export const cvss3Score = (vector: string): number | undefined => {
  if (!vector.startsWith('CVSS:3.')) return undefined;
  const metrics: Record<string, string> = Object.fromEntries(
    vector.split('/').map((part) => part.split(':')),
  );
  const weight = (name: string, weights: Record<string, number>): number =>
    weights[metrics[name] ?? ''] ?? Number.NaN;
  const changed = metrics.S === 'C';
  const base = 1 - (1 - weight('C', impact)) * (1 - weight('I', impact)) * (1 - weight('A', impact));
  const harm = changed ? 7.52 * (base - 0.029) - 3.25 * (base - 0.02) ** 15 : 6.42 * base;
  const ease =
    8.22 *
    weight('AV', { N: 0.85, A: 0.62, L: 0.55, P: 0.2 }) *
    weight('AC', { L: 0.77, H: 0.44 }) *
    weight('PR', { N: 0.85, L: changed ? 0.68 : 0.62, H: changed ? 0.5 : 0.27 }) *
    weight('UI', { N: 0.85, R: 0.62 });
  if (Number.isNaN(harm + ease)) return undefined;
  return harm <= 0
    ? 0
    : Math.ceil(Math.round(Math.min((changed ? 1.08 : 1) * (harm + ease), 10) * 100_000) / 10_000) / 10;
};

const synonyms = new Map<string, Severity>([
  ['moderate', 'medium'],
  ['important', 'high'],
  ['negligible', 'low'],
]);

const rate = (rating: unknown): Severity | undefined => {
  if (typeof rating !== 'string') return undefined;
  const [score, word] = [cvss3Score(rating), rating.toLowerCase()];
  if (score === undefined) return synonyms.get(word) ?? severities.find((one) => one === word);
  return score >= 9 ? 'critical' : score >= 7 ? 'high' : score >= 4 ? 'medium' : 'low';
};

/** The worst of the ratings, which are CVSS 3 vectors or words. Others are ignored. */
export const severityOf = (ratings: readonly unknown[]): Severity => {
  const rated = ratings.map(rate);
  return severities.find((one) => one !== 'unrated' && rated.includes(one)) ?? 'unrated';
};
