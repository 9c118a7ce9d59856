import { describeTask } from '@perennial/domain/delivery/upgrade/manual/describe';
import { manualResults } from '@perennial/domain/delivery/upgrade/manual/reports';
import { mayGiveUp, mayPerform } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import {
  isRollingBack,
  type ManualTask,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

export const planOfSite = async (
  store: Pick<Store, 'upgrades'>,
  { tenant, upgrade: no, planHash }: Pick<SiteUpgrade, 'tenant' | 'upgrade' | 'planHash'>,
): Promise<UpgradePlan> => {
  const stored = await store.upgrades.plan(tenant, planHash);
  if (!stored) throw notFound(msg('upgrade.notFound', { no }));
  return stored.plan;
};

export const allowedResults = ({ actor }: Scope, { role }: ManualTask): ('passed' | 'failed')[] => {
  if (mayPerform(actor, role)) return ['passed', 'failed'];
  return mayGiveUp(actor, role) ? ['failed'] : [];
};

/** Has only the plan's instructions, because the rest of the plan may concern other customers. */
export const tasksView = async (store: Store, scope: Scope, record: SiteUpgrade) => {
  const [plan, evidence, site] = await Promise.all([
    planOfSite(store, record),
    store.siteUpgrades.evidence(record),
    store.registers.get(scope, 'sites', record.site),
  ]);
  const viewOf = (task: ManualTask) => {
    const [zh, en] = [describeTask(plan, task, 'zh-CN'), describeTask(plan, task, 'en')];
    return {
      ...task,
      title: { zh: zh.title, en: en.title },
      instruction: zh.instruction && en.instruction ? { zh: zh.instruction, en: en.instruction } : undefined,
      query: en.query,
      dueAt: task.since + task.timeoutMs,
      isRecalled: task.rollback !== undefined,
      mayReport: allowedResults(scope, task),
    };
  };
  return {
    ...record,
    siteName: site?.name ?? record.site,
    direction:
      isRollingBack(record) || record.outcome === 'rolled-back'
        ? ('rollback' as const)
        : ('upgrade' as const),
    task: record.task && viewOf(record.task),
    correctable: (record.correctable ?? []).map(viewOf),
    reports: manualResults(plan, evidence),
  };
};
