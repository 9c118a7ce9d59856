/** Stands in for the workflows of upgrades and their sites: the real reducers, whose work nobody does. */
import { refusalOf as siteRefusalOf } from '@perennial/definitions/delivery/site-upgrade/allow';
import {
  apply as applySite,
  initialState as beginSite,
} from '@perennial/definitions/delivery/site-upgrade/apply';
import { refusalOf } from '@perennial/definitions/delivery/upgrade/allow';
import { apply, initialState } from '@perennial/definitions/delivery/upgrade/apply';
import { upgradeRefusals } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { siteRefusals } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { type DomainError, refusedBy } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Message } from '@perennial/messages/message';
import { parseWorkflowId } from '@perennial/temporal/ids';
import type { UpgradeDeps } from '../api-deps.ts';
import type { Store } from '../store.ts';

const refused = (code: string, message: Message): DomainError => refusedBy('upgrade.refused', code, message);

export const upgradeDouble = (store: Store, now: () => number) => {
  const applied = new Set<string>();
  const scopeOf = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'flow' });
  const flush = (record: UpgradeRecord, events: Parameters<Store['upgrades']['flush']>[0]['events']) =>
    store.upgrades.flush({ workflowId: record.workflow.id, runId: 'run', record, events, deliveries: [] });
  const flushSite = (record: SiteUpgrade, events: Parameters<Store['siteUpgrades']['flush']>[0]['events']) =>
    store.siteUpgrades.flush({
      workflowId: record.workflow.id,
      runId: 'run',
      record,
      events,
      deliveries: [],
    });
  const deps: UpgradeDeps = {
    command: async (workflowId, given) => {
      if (applied.has(given.id)) return;
      const { tenant = '', no = '' } = parseWorkflowId(workflowId) ?? {};
      const record = await store.upgrades.get(scopeOf(tenant), no);
      if (!record) throw new Error(`nothing is stored behind ${workflowId}`);
      const state = initialState({ record }, { id: workflowId, runId: 'run' });
      const refusal = refusalOf(state, given);
      if (refusal) throw refused(refusal, upgradeRefusals[refusal]);
      const next = apply(
        apply(state, { type: 'command', command: given }, now()),
        { type: 'flushing' },
        now(),
      );
      await flush(next.record, next.events);
      applied.add(given.id);
    },
    commandSite: async ({ record, isFree }, given) => {
      if (applied.has(given.id)) return;
      const stored = await store.upgrades.plan(record.tenant, record.planHash);
      if (!stored) throw new Error(`the plan of ${record.upgrade} is not there`);
      const terms = siteTermsOf(stored.plan);
      const state = beginSite({ record, terms, isFree }, { id: record.workflow.id, runId: 'run' }, now());
      const refusal = siteRefusalOf(state, given);
      if (refusal) throw refused(refusal, siteRefusals[refusal]);
      const next = applySite(
        applySite(state, { type: 'command', command: given }, now()),
        { type: 'flushing' },
        now(),
      );
      await flushSite(next.record, next.events);
      applied.add(given.id);
    },
  };
  return {
    deps,
    /** The upgrade as it would be later on. */
    become: async (record: UpgradeRecord, over: Partial<UpgradeRecord>): Promise<void> =>
      flush({ ...record, ...over, rev: record.rev + 1 }, []),
    becomeSite: async (record: SiteUpgrade, over: Partial<SiteUpgrade>): Promise<void> =>
      flushSite({ ...record, ...over, rev: record.rev + 1 }, []),
  };
};
export type UpgradeDouble = ReturnType<typeof upgradeDouble>;
