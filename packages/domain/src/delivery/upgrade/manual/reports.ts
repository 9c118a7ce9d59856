import type { UpgradePlan } from '../plan/rules.ts';
import type { SiteEvidence, StageRun } from '../site/rules.ts';
import { describeTask } from './describe.ts';
import type { Reported } from './rules.ts';

export type ManualResult = SiteEvidence['results'][number] & {
  title: { zh: string; en: string };
  stage: StageRun['stage'];
  at: number;
  reported: Reported;
};

/** Every report of a site, oldest first, including those that were corrected or repeated. */
export const manualResults = (plan: UpgradePlan, evidence: readonly SiteEvidence[]): ManualResult[] =>
  evidence.flatMap(({ task, at, results: [result] }) => {
    if (!task || !result?.reported) return [];
    const of = { kind: task.kind, id: result.id };
    const title = { zh: describeTask(plan, of, 'zh-CN').title, en: describeTask(plan, of, 'en').title };
    return { ...result, reported: result.reported, title, stage: task.stage, at };
  });
