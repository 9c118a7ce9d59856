/** Runs the monitors that are due. Probes run side by side, and their results are stored in batches. */

import { runSiteCheck } from '@perennial/connectors/gateway/check';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Monitor, MonitorResult } from '@perennial/domain/prevention/availability/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import { siteForScripts } from '../../product/queries/of-site.ts';
import { checkIdOf, hoursOf, monitorScope } from '../actions/results.ts';
import type { Recording } from '../queries/record.ts';
import type { Claimed } from '../queries/runs.ts';
import { ancestorsOf } from '../rules/dependencies.ts';
import { checkHeartbeat, type Found, judge } from '../rules/judge.ts';
import { monitorKey, nextRun } from '../rules/schedule.ts';
import { ownFaultFilter } from './own-fault.ts';

export type RunnerDeps = Pick<UseCaseDeps, 'store' | 'now' | 'logger'> & { connectors: ConnectorHost };

/** `perWrite` keeps a transaction far within the store's time limit, also on a busy machine. */
const limits = { perPoll: 200, running: 2_000, perWrite: 50 };

export const monitorRunner = ({ store, connectors, now, logger }: RunnerDeps) => {
  const running = new Set<Promise<void>>();
  /** Kept until they are stored, so that they survive a short outage of the store. */
  const finished = new Map<string, Recording>();
  const unlessOwnFault = ownFaultFilter();

  const check = async (monitor: Monitor, site: Site, signal: AbortSignal): Promise<MonitorResult> => {
    const { tenant, id, settings } = monitor;
    const [{ probe }, hours] = [settings, await hoursOf(store, monitor)];
    let found: Found;
    if (probe.how === 'heartbeat') {
      const listeningSince = (await store.health.intakeUpSince()) ?? now();
      found = checkHeartbeat(monitor, probe, { at: now(), hours, listeningSince });
    } else {
      const reached = probe.how === 'command' ? await siteForScripts(store, monitor, site) : site;
      const of = { tenant, site: reached, signed: () => store.checkSets.signed(tenant, site.id) };
      const at = now();
      const result = await runSiteCheck(connectors, of, { id: checkIdOf(id), probe }, { signal });
      found = unlessOwnFault(`${tenant}/${site.customer}`, probe, { ...result, at });
    }
    return judge(monitor, found, hours);
  };

  /** Whether the monitors that a failed one depends on work decides what its ticket is about. */
  const askDependencies = async (monitor: Monitor, { at, verdict }: MonitorResult): Promise<void> => {
    if (verdict !== 'down' || monitor.tracker?.state === 'down' || monitor.settings.dependsOn.length === 0)
      return;
    await store.monitors.expedite(
      ancestorsOf(await store.monitors.list(monitor.tenant, [monitor.site]), monitor),
      at,
    );
  };

  const run = async (
    { monitor, lease }: Claimed,
    site: Site | undefined,
    signal: AbortSignal,
  ): Promise<void> => {
    const { tenant, id, settings } = monitor;
    const key = monitorKey(monitor);
    const runsHere = site && (site.checkAgent === undefined || settings.probe.how === 'heartbeat');
    const results: MonitorResult[] = [];
    try {
      if (runsHere) results.push(await check(monitor, site, signal));
      if (results[0]) await askDependencies(monitor, results[0]);
    } catch (err) {
      if (!signal.aborted) logger.warn({ err, monitor: key }, 'failed to run a monitor');
    }
    const dueAt = signal.aborted ? now() : nextRun(monitor, runsHere ? now() : now() + 30_000);
    finished.set(key, {
      tenant,
      site: monitor.site,
      id,
      results: [...(finished.get(key)?.results ?? []), ...results],
      release: { lease, dueAt },
    });
  };

  return {
    /** Starts the monitors that are due, and does not wait for them. */
    async start(signal: AbortSignal): Promise<void> {
      const room = Math.min(limits.perPoll, limits.running - running.size - finished.size);
      const claimed = room > 0 ? await store.monitors.claim(room) : [];
      for (const [tenant, some] of Map.groupBy(claimed, ({ monitor }) => monitor.tenant)) {
        const sites = await store.registers.getMany(monitorScope(tenant), 'sites', [
          ...new Set(some.map(({ monitor }) => monitor.site)),
        ]);
        for (const one of some) {
          const work: Promise<void> = run(one, sites.get(one.monitor.site), signal).finally(() =>
            running.delete(work),
          );
          running.add(work);
        }
      }
    },
    /** Stores finished results. Returns true if more are waiting. */
    async flush(): Promise<boolean> {
      const batch = [...finished].slice(0, limits.perWrite);
      if (batch.length === 0) return false;
      await store.monitors.record(batch.map(([, recording]) => recording));
      for (const [key, recording] of batch) if (finished.get(key) === recording) finished.delete(key);
      return batch.length === limits.perWrite;
    },
    idle: async (): Promise<void> => void (await Promise.all(running)),
  };
};
