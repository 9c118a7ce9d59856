import cvss from 'ae-cvss-calculator';
import { type Severity, severities } from './severity.ts';

const synonyms = new Map<string, Severity>([
  ['moderate', 'medium'],
  ['important', 'high'],
  ['negligible', 'low'],
]);

/** The base score. A vector's threat metrics describe the day of its publication, so they are ignored. */
const scoreOf = (text: string): number | undefined => {
  const vector = /^(?:CVSS:\d\.\d\/)?AV:/.test(text)
    ? cvss.fromVector(text.replace(/\/E:\w+/, ''))
    : undefined;
  return vector?.isBaseFullyDefined() ? vector.calculateScores().base : undefined;
};

/** Reads a CVSS vector of version 2, 3 or 4, or a database's word for a severity. */
export const severityOf = (rating: unknown): Severity | undefined => {
  if (typeof rating !== 'string') return undefined;
  const [score, word] = [scoreOf(rating), rating.toLowerCase()];
  if (score === undefined) return synonyms.get(word) ?? severities.find((one) => one === word);
  return score >= 9 ? 'critical' : score >= 7 ? 'high' : score >= 4 ? 'medium' : 'low';
};
