/** One step of a contract year's workflow. The state, its audit event and its notifications are stored together. */
import type { Change } from '@perennial/domain/platform/audit/rules';
import type { Job } from '@perennial/domain/platform/background/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { loadYear } from '../queries/load.ts';
import { type Advanced, advanceYear } from '../rules/advance.ts';
import type { ContractYear, Obligation } from '../rules.ts';
import { noticeDeliveries } from './notify.ts';

export type YearDeps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

const scopeOf = ({ tenant, id }: Job): Scope => ({ tenant, actor: systemActor, requestId: id });

const auditText = (one: Obligation | undefined): string | null =>
  one
    ? [one.state, one.dueOn, one.owner, one.evidence?.id, one.escalatedAt && 'escalated']
        .filter(Boolean)
        .join(' ')
    : null;

const changesOf = (old: ContractYear, next: ContractYear): Change[] => {
  const [before, after] = [old, next].map(
    ({ obligations }) => new Map(obligations.map((one) => [one.id, one])),
  );
  return [...new Set([...old.obligations, ...next.obligations].map(({ id }) => id))]
    .map((id) => ({
      path: `/obligations/${id}`,
      old: auditText(before?.get(id)),
      new: auditText(after?.get(id)),
    }))
    .filter((change) => change.old !== change.new);
};

const isSame = (a: ContractYear, b: ContractYear): boolean => canonicalText(a) === canonicalText(b);

/** Whether a step would change anything. */
export const isYearStale = async ({ store, now }: YearDeps, job: Job): Promise<boolean> => {
  const asOf = now();
  const loaded = await loadYear(store, scopeOf(job), job.id, { asOf, kindsOnly: true });
  return (
    loaded !== undefined &&
    !isSame(loaded.year, advanceYear(loaded.year, loaded.plan, loaded.evidence, asOf).year)
  );
};

/** Creates the year if it is not stored yet. Safe to repeat. Undefined if the contract has no such year. */
export const stepYear = async (deps: YearDeps, job: Job): Promise<Advanced | undefined> => {
  const { store } = deps;
  const [now, scope] = [deps.now(), scopeOf(job)];
  const loaded = await loadYear(store, scope, job.id, { asOf: now, kindsOnly: true });
  if (!loaded) return undefined;
  const { year: old, plan, evidence } = loaded;
  const advanced = advanceYear(old, plan, evidence, now);
  const { year: record, notices } = advanced;
  if (old.rev === 0) await store.contractYears.create(scope, record, 'planned');
  else if (!isSame(old, record)) {
    const deliveries = await noticeDeliveries(deps, scope, record, notices);
    const action =
      record.closedAt !== undefined ? 'closed' : old.version === record.version ? 'advanced' : 'replanned';
    await store.contractYears.update(scope, job.id, (stored) => {
      if (stored.rev !== old.rev)
        throw new Error(`Contract year ${job.id} changed during a step; will retry`);
      return { record, action, deliveries, changes: changesOf(old, record) };
    });
  }
  return advanced;
};
