import { reasonOf } from '@perennial/connectors/errors';
import { gatewayTo, openForPlan } from '@perennial/connectors/gateway/gateway';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { Order } from '@perennial/connectors/upgrade/ports';
import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { clippedEvidence } from '../../platform/flow/capped.ts';
import { withHeartbeat } from '../migration/heartbeat.ts';
import type { UpgradeDeps } from './deps.ts';
import { type OpenUpgrade, openUpgrade } from './open-upgrade.ts';

export type ScratchDeps = UpgradeDeps & { connectors: ConnectorHost };

/** Less than the activity has, so that a site that does not answer becomes a finding. */
const timeoutMs = 9 * 60_000;

const remove = async (
  { store, connectors, now }: ScratchDeps,
  { scope, plan, planHash, record }: OpenUpgrade,
  signal: AbortSignal,
): Promise<void> => {
  const { site } = plan.rehearsal;
  const [step] = plan.recipe.scratch ?? [];
  const registered = await store.registers.get(scope, 'sites', site);
  if (!registered?.target || !step) throw new CodedError(msg('rollout.noTarget', { id: site }));
  const gateway = gatewayTo({ store, connectors }, scope.tenant, registered);
  const { target } = await openForPlan(gateway, { planHash, planVersion: plan.version, env: {} });
  const givenAt = now();
  // Removing twice is harmless, so each attempt is a new order.
  const key = `${record.no}/${site}/${givenAt}/${step.id}/undo`;
  const order: Order = {
    key,
    step,
    direction: 'undo',
    planHash,
    givenAt,
    env: { PERENNIAL_UPGRADE: record.no },
  };
  const { result, output } = await target.execute(order, { signal }).finally(target.close);
  if (result !== 'done') throw new Error(output);
};

export const removeScratch =
  (deps: ScratchDeps): UpgradeStepActivities['removeScratch'] =>
  (of) =>
    withHeartbeat(async ({ signal }) => {
      const run = await openUpgrade(deps, of);
      try {
        await remove(deps, run, AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]));
        return { findings: [] };
      } catch (error) {
        signal.throwIfAborted();
        const evidence = clippedEvidence(
          msg('scratch.notRemoved', { site: run.plan.rehearsal.site, detail: reasonOf(error) }),
        );
        return {
          findings: [{ id: 'scratch', verdict: 'inconclusive' as const, waivable: true, ...evidence }],
        };
      }
    });
