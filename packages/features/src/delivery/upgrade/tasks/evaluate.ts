/** Turns what a person submitted into a verdict and its evidence. */

import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import { evaluateVersion } from '@perennial/domain/delivery/upgrade/health/version';
import { type EvidenceFile, takesResultFile } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { ReportBody } from '@perennial/domain/delivery/upgrade/manual/schema';
import type { TaskReport } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { ManualTask, SiteEvidence, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { DomainError } from '@perennial/domain/errors';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import {
  asEvidence,
  evidenceIn,
  fromField,
  type Message,
  msg,
  multiline,
  type Text,
} from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '../../../store.ts';
import { compareResults } from '../results/compare.ts';
import { type ResultRows, readResultFile } from '../results/read.ts';

type Files = { store: Pick<Store, 'attachments'>; scope: Scope };
type Submission = Files & {
  record: SiteUpgrade;
  task: ManualTask;
  earlier: SiteEvidence[];
  body: ReportBody;
  by: Person;
};

/** `details` replaces `text` in the stored evidence. It lists rows, which must stay out of workflow history. */
type Finding = { verdict: Verdict; text: Text; details?: Text; remark?: Text; file?: EvidenceFile };

const refusal = (path: string, code: string, message: Message): DomainError =>
  invalid([{ path, code, ...message }]);

/** @throws DomainError unless the caller may refer to every file. */
export const ownFiles = async (
  { store, scope }: Files,
  path: string,
  hashes: string[],
): Promise<EvidenceFile[]> => {
  const own = await store.attachments.exists(scope, hashes);
  if (hashes.some((one) => !own.includes(one))) throw refusal(path, 'unknown', msg('attachment.notFound'));
  const found = await store.attachments.describe(scope, [...new Set(hashes)]);
  return found.map(({ sha256, name = sha256.slice(0, 8), bytes }) => ({ sha256, name, bytes }));
};

export const rowsOf = async (
  { store, scope }: Files,
  { sha256, name }: Pick<EvidenceFile, 'sha256' | 'name'>,
): Promise<ResultRows> => {
  const stored = await store.attachments.get(scope, sha256);
  if (!stored) throw refusal('/file', 'unknown', msg('attachment.notFound'));
  return readResultFile({ bytes: stored.bytes, name });
};

/** Unchanged data exports to the same bytes, so only a file's time and name can tell that it is the old one. */
const checkFresh = (
  { earlier, task, body }: Submission,
  { sha256, name, modifiedAt }: EvidenceFile,
): Text | undefined => {
  const same = earlier
    .flatMap(({ results }) =>
      results.flatMap(({ id, reported }) => (id === task.id ? (reported?.files[0] ?? []) : [])),
    )
    .filter((one) => one.sha256 === sha256);
  if (modifiedAt !== undefined && same.some((one) => one.modifiedAt === modifiedAt))
    throw refusal('/file', 'stale', msg('upgrade.sameFile', { name }));
  const [first] = same;
  if (!first) return undefined;
  // A phone may give the time at which the file was picked.
  if (!same.some((one) => one.name === name || modifiedAt === undefined))
    return msg('manual.identical', { name: first.name });
  if (!body.isFresh) throw refusal('/isFresh', 'unconfirmed', msg('upgrade.confirmFresh', { name }));
  return msg('manual.confirmedFresh');
};

const ofFile = async (submission: Submission): Promise<Finding> => {
  const { record, task, body } = submission;
  const [stored] = body.file ? await ownFiles(submission, '/file', [body.file.sha256]) : [];
  if (!stored) throw refusal('/file', 'missing', msg('upgrade.fileRequired'));
  const file = { ...stored, ...body.file };
  const rows = await rowsOf(submission, file);
  if (task.kind === 'baseline')
    return { verdict: 'passed', text: msg('manual.uploaded', { count: rows.rowCount }), file };
  const baseline = record.uploads?.[task.id];
  if (!baseline) return { verdict: 'inconclusive', text: msg('health.noBaseline'), file };
  const remark = checkFresh(submission, file);
  const result = compareResults(task.id, await rowsOf(submission, baseline), rows);
  const { verdict, summary } = result;
  return summary === undefined
    ? { verdict, text: evidenceIn(result), remark, file }
    : {
        verdict,
        text: fromField('summary', { ...result, summary }),
        details: evidenceIn(result),
        remark,
        file,
      };
};

const findingOf = async (submission: Submission): Promise<Finding> => {
  const {
    record,
    task,
    body: { result, value, file },
  } = submission;
  const { kind, stage, id } = task;
  if (file && (result === 'failed' || !takesResultFile(kind)))
    throw refusal('/file', 'unexpected', msg('upgrade.fileUnexpected'));
  if (result === 'failed') {
    // A baseline can be replaced, but not withdrawn.
    if (kind === 'baseline' && record.uploads?.[id])
      throw refusal('/file', 'missing', msg('upgrade.fileRequired'));
    return {
      verdict: takesResultFile(kind) || kind === 'version' ? 'inconclusive' : 'failed',
      text: msg('manual.failed'),
    };
  }
  if (takesResultFile(kind)) return ofFile(submission);
  if (kind !== 'version' && kind !== 'copy') return { verdict: 'passed', text: msg('manual.passed') };
  if (!value)
    throw refusal(
      '/value',
      'missing',
      msg(kind === 'copy' ? 'upgrade.locationRequired' : 'upgrade.versionRequired'),
    );
  if (kind === 'copy') return { verdict: 'passed', text: msg('manual.savedAt', { location: value }) };
  // A Chinese keyboard types full-width digits and stops.
  const version = evaluateVersion(
    value.normalize('NFKC').replaceAll('。', '.'),
    stage === 'verify' ? record.to : record.from,
  );
  return { verdict: version.verdict, text: evidenceIn(version) };
};

const maxSummary = 300;

/** Leaves out whole lines, because a line that is cut loses its translation. */
const summaryOf = (lines: readonly Text[]): Text =>
  lines.length > 1 && multiline(lines).message.length > maxSummary
    ? summaryOf(lines.slice(0, -1))
    : multiline(lines);

/** @throws DomainError `request.invalid` if something is missing or unreadable. Then nothing is recorded. */
export const evaluateReport = async (
  submission: Submission,
): Promise<{ report: TaskReport; details?: Text }> => {
  const {
    record,
    task,
    body: { result, note, value, attachments = [] },
    by,
  } = submission;
  const isCorrection = task.number !== record.task?.number;
  if (!note && (isCorrection || result === 'failed'))
    throw refusal('/note', 'missing', msg('upgrade.noteRequired'));
  const others = await ownFiles(submission, '/attachments', attachments);
  const { verdict, text, details, remark, file } = await findingOf(submission);
  const remarks = (noted: string | undefined): Text[] => [
    ...(isCorrection ? [msg('manual.corrected')] : []),
    ...(remark ? [remark] : []),
    ...(noted ? [msg('manual.note', { note: noted })] : []),
  ];
  return {
    report: {
      task: task.number,
      verdict,
      ...asEvidence(multiline([text, ...remarks(note)])),
      summary: summaryOf([text, ...remarks(note && shorten(note, 150))]),
      reported: { by, files: file ? [file, ...others] : others },
      ...(task.kind === 'copy' && { location: value }),
    },
    ...(details && { details: multiline([details, ...remarks(note)]) }),
  };
};
