/** Workflows keep only the start of a check's evidence. These functions restore the rest from the stored evidence. */
import { asEvidence, type Coded, evidenceIn } from '@perennial/messages/message';
import { dataCheck, type SiteEvidence } from '../site/rules.ts';

/** Newest first. A step's output is a log, of which a report quotes only the end. */
const checksIn = (evidence: readonly SiteEvidence[]): SiteEvidence['results'] =>
  evidence
    .filter(({ what }) => !/^(run|undo) /.test(what))
    .flatMap(({ results }) => results)
    .reverse();

export const uncutComparison = <C extends Coded<'evidence'>>(
  comparison: C,
  evidence: readonly SiteEvidence[],
): C => {
  const start = comparison.evidence.slice(0, -1);
  const whole =
    comparison.evidence.endsWith('…') &&
    checksIn(evidence).find((one) => one.id === dataCheck && one.evidence.startsWith(start));
  return whole
    ? { ...comparison, evidenceCode: undefined, evidenceParams: undefined, ...asEvidence(evidenceIn(whole)) }
    : comparison;
};

const minimumStart = 20;

/** A reason joins the evidence of several checks, each of which may end in an ellipsis. */
export const uncutReason = (reason: string, evidence: readonly SiteEvidence[]): string =>
  checksIn(evidence).reduce((text, { verdict, evidence: whole }) => {
    const from = verdict === 'passed' ? -1 : text.indexOf(whole.slice(0, minimumStart));
    if (from === -1) return text;
    let same = 0;
    while (same < whole.length && text[from + same] === whole[same]) same += 1;
    return text[from + same] === '…' ? text.slice(0, from) + whole + text.slice(from + same + 1) : text;
  }, reason);
