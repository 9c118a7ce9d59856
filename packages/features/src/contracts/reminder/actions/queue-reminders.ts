import { askForAssessment } from './assessment.ts';
import type { ReminderDeps } from './deps.ts';

const batch = 20;

export const remindOfAssessments = async (deps: ReminderDeps): Promise<void> => {
  for (;;) {
    const due = await deps.store.changes.toAssess(deps.now(), batch);
    for (const record of due) await askForAssessment(deps, record);
    if (due.length < batch) return;
  }
};
