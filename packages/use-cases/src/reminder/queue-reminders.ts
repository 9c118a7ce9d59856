import { askForAssessment } from './assessment.ts';
import type { ReminderDeps } from './deps.ts';
import { followRegulation } from './regulation.ts';

const batch = 20;

export const remindOfAssessments = async (deps: ReminderDeps): Promise<void> => {
  for (;;) {
    const due = await deps.store.changes.toAssess(deps.now(), batch);
    for (const record of due) await askForAssessment(deps, record);
    if (due.length < batch) return;
  }
};

/** One regulation's failure does not block the others. */
export const remindOfRegulations = async (deps: ReminderDeps): Promise<void> => {
  for (const regulation of await deps.store.regulations.allOpen())
    await followRegulation(deps, regulation).catch((err: unknown) =>
      deps.logger.warn({ err, regulation: regulation.id }, 'failed to check the regulation; will retry'),
    );
};
