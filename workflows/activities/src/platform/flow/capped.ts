import { bytesOf, maxPayloadBytes } from '@perennial/domain/platform/flow/parts/rules';
import {
  asEvidence,
  type Coded,
  evidenceIn,
  fromField,
  msg,
  multiline,
  type Text,
  trusted,
  withoutCode,
} from '@perennial/messages/message';

/** Maximum findings returned to a workflow. */
const maxFindings = 50;
export const maxEvidenceLength = 300;

export const clip = (text: string): string =>
  text.length <= maxEvidenceLength ? text : `${text.slice(0, maxEvidenceLength - 1).toWellFormed()}…`;

/** The text keeps its code unless it had to be clipped. */
export const clipText = (text: Text): Text => trusted({ ...text, message: clip(text.message) });

/** A finding's evidence for a workflow or a report. */
export const clippedEvidence = (text: Text): Coded<'evidence'> => asEvidence(clipText(text));

/** The same for a check's summary, which has no row values, or for its evidence if it needs no summary. */
export const briefEvidence = ({
  summary,
  ...result
}: Coded<'evidence'> & Partial<Coded<'summary'>>): Coded<'evidence'> =>
  clippedEvidence(summary === undefined ? evidenceIn(result) : fromField('summary', { ...result, summary }));

/** Codes are the first to go when a payload is full: the English can still be parsed. */
const codesIfRoom = <F extends Coded<'evidence'>>(findings: readonly F[], room: number): readonly F[] =>
  bytesOf(findings) <= room ? findings : findings.map((one) => withoutCode('evidence', one));

/** Cuts between lines where it can, because only whole sentences are translated. */
export const clipLines = (text: Text, max = maxEvidenceLength): Text => {
  const { message, messageParams: { onePerLine: lines } = {} } = text;
  if (message.length <= max) return trusted(text);
  const end = message.lastIndexOf('\n', max - 2);
  if (end === -1) return { message: clip(message) };
  const kept = message.slice(0, end);
  const parts: Text[] = Array.isArray(lines) ? lines.slice(0, kept.split('\n').length) : [];
  return trusted({ ...multiline([...parts, '…']), message: `${kept}\n…` });
};

/** Keeps every result but truncates evidence to fit one payload together with `beside`. The store has the full text. */
export const shortened = <R extends Coded<'evidence'>>(all: readonly R[], beside: unknown = {}): R[] => {
  const clipped = all.map((one) => ({
    ...withoutCode('evidence', one),
    ...clippedEvidence(evidenceIn(one)),
  }));
  if (bytesOf(clipped) + bytesOf(beside) <= maxPayloadBytes) return clipped;
  const results = clipped.map((one) => withoutCode('evidence', one));
  const bare = results.map((one) => ({ ...one, evidence: '' }));
  const room = maxPayloadBytes - bytesOf(bare) - bytesOf(beside);
  const each = Math.max(0, Math.floor(room / Math.max(1, results.length)));
  return results.map((one) => {
    let { evidence } = one;
    while (evidence !== '' && bytesOf(evidence) > each + 2)
      evidence = evidence.slice(0, Math.floor(evidence.length * 0.9)).toWellFormed();
    return { ...one, evidence };
  });
};

/**
 * Limits findings by count, and to one payload together with `beside`. The last one states how many were omitted; a
 * retry reports those.
 */
export const capped = <F extends Coded<'evidence'>>(findings: readonly F[], beside: unknown = {}): F[] => {
  let room = maxPayloadBytes - maxEvidenceLength * 3 - bytesOf(beside);
  const kept: F[] = [];
  for (const finding of codesIfRoom(findings.slice(0, maxFindings), room)) {
    room -= bytesOf(finding) + 1;
    // One at least: a step that did not pass has to say why.
    if (room < 0 && kept.length > 0) break;
    kept.push(finding);
  }
  const last = kept.at(-1);
  const more = findings.length - kept.length;
  if (more > 0 && last !== undefined)
    kept[kept.length - 1] = {
      ...withoutCode('evidence', last),
      ...clippedEvidence(msg('run.moreFindings', { more, evidence: last.evidence })),
    };
  return kept;
};
