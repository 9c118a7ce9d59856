import type { TaskReport } from '../site/commands/rules.ts';

export const aReport = (
  task: number,
  verdict: TaskReport['verdict'] = 'passed',
  name = 'a.csv',
): TaskReport => ({
  task,
  verdict,
  evidence: verdict,
  summary: { message: verdict },
  location: 'D:/copy.bak',
  reported: { by: { id: 'lei', name: 'Lei' }, files: [{ sha256: 'a'.repeat(64), name, bytes: 9 }] },
});
