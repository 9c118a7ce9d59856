/** Handles a person's report as the result of its action. */
import type { SiteEnvelope } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { isRollingBack, reportName, taskNumbered } from '@perennial/domain/delivery/upgrade/site/rules';
import { asEvidence } from '@perennial/messages/plain';
import { actionsOf } from './actions.ts';
import type { SiteResult } from './activities.ts';
import type { Draft } from './draft.ts';
import type { EventMeta } from './end.ts';
import { requestRollback } from './hold.ts';
import { handleResult, writeResult } from './results.ts';
import { currentOf } from './task.ts';

export const handleReport = (
  draft: Draft,
  about: EventMeta,
  { id: commandId, body }: SiteEnvelope<'report'>,
): void => {
  const { task: number, location, summary, ...report } = body;
  const { state, now, emit } = draft;
  const { record } = state;
  const task = taskNumbered(record, number);
  const action = actionsOf(state).find(({ name }) => name === task?.action);
  if (!task || !action) return;
  const { rollback, turnBackAt: _, ...answered } = task;
  const { id, kind, stage } = task;
  const isCorrection = task !== record.task;
  const evidence = {
    attempt: record.attempt,
    what: reportName(task),
    at: now,
    task: { kind, stage, commandId },
    results: [{ id, ...report }],
  };
  const event = {
    ...about,
    kind: 'task-reported',
    data: { step: action.name, verdict: report.verdict },
    evidence,
  } as const;
  emit(event);

  // Work on the site is repeated only by `retry`, so that the workflow knows that somebody is at it.
  if (action.does === 'report')
    record.correctable = [
      ...(record.correctable ?? []).filter((one) => one !== task),
      { ...answered, number: record.seq },
    ];
  if (kind === 'baseline') {
    const [file] = report.reported.files;
    if (file && report.verdict === 'passed') record.uploads = { ...record.uploads, [id]: file };
    else delete record.uploads?.[id];
  }
  const result: SiteResult = {
    id,
    verdict: report.verdict,
    reported: report.reported,
    ...asEvidence(summary),
    tookMs: now - task.since,
    ...(isCorrection && report.verdict === 'passed' && { warning: true }),
    // A rollback would go back to the wrong version.
    ...(kind === 'version' && stage === 'pre-flight' && report.verdict === 'failed' && { isBinding: true }),
  };
  if (isCorrection && state.done.includes(action.name)) {
    writeResult(draft, action, result);
    return;
  }
  delete record.task;
  record.blockers = record.blockers.filter(({ step }) => step !== action.name);
  state.current = currentOf(task);
  handleResult(draft, state.current.key, {
    results: [result],
    ...(location && { copy: { location, caveats: [] } }),
  });
  if (rollback && !isRollingBack(record)) requestRollback(draft, rollback);
};
