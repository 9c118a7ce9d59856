/** Monitoring figures for health checks and quarterly reports. Null: nothing was measured. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { monitorLimits } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { availabilityAt, contractAvailability, type Sources, sitesOf } from './availability.ts';

/** `responseMs`: the mean of the site's HTTP monitors, whose results cover `timedMs`. */
export const siteHealth = async (store: Sources, scope: Scope, id: string, range: Span, now = Date.now()) => {
  const site = await store.registers.get(scope, 'sites', id);
  const [found] = await availabilityAt(store, scope, site ? [site] : [], range, { now });
  const monitors = await store.monitors.list(scope.tenant, site ? [id] : []);
  const hasSamples = range.from > now - monitorLimits.resultsKeptMs;
  let [totalMs, timed, timedMs] = [0, 0, 0];
  for (const monitor of monitors.filter(({ settings }) => settings.probe.how === 'http')) {
    const parts = hasSamples
      ? (await store.monitors.samples(monitor, range)).flatMap(({ verdict, tookMs }) =>
          verdict === 'unknown' ? [] : { totalMs: tookMs, timed: 1 },
        )
      : await store.monitors.rollUps(monitor, range);
    for (const part of parts) [totalMs, timed] = [totalMs + part.totalMs, timed + part.timed];
    const results = parts.reduce((sum, part) => sum + part.timed, 0);
    timedMs = Math.max(timedMs, Math.max(0, results - 1) * monitor.settings.everyMs);
  }
  return {
    availabilityPct: found?.percent ?? null,
    isConclusive: found !== undefined && isConclusive(found.coverage),
    unknownMs: found?.unknownMs ?? 0,
    observedMs: found ? found.upMs + found.degradedMs + found.downMs : 0,
    maintenanceMs: found?.maintenanceMs ?? 0,
    timedMs,
    ...(found?.target !== undefined && { targetPct: found.target }),
    responseMs: timed > 0 ? Math.round(totalMs / timed) : null,
  };
};

/** Over the contract's production sites together. */
export const monitoringFigures = async (
  store: Sources,
  scope: Scope,
  contract: Contract,
  period: Span,
  now = Date.now(),
) => {
  const { sites, percent, unknownMs, coverage } = await contractAvailability(
    store,
    scope,
    contract,
    period,
    now,
  );
  const cover = await store.contracts.siteCover(scope, contract);
  const ofCustomer = await store.outages.within(
    scope.tenant,
    (await sitesOf(store, scope, contract.customer)).map(({ id }) => id),
    period,
  );
  const all = ofCustomer.filter(({ site, from, to = period.to }) => cover.has(site, { from, to }));
  const interfaceFailures = all.filter((one) => one.interface !== undefined).length;
  // A monitor that opens no ticket has no record of its outages, only intervals.
  const unrecorded = sites.flatMap(({ site, intervals }) =>
    intervals.filter(
      ({ state, from, to }) =>
        state === 'down' &&
        !all.some((one) => one.site === site.id && one.from < to && from < (one.to ?? to)),
    ),
  );
  return {
    availabilityPct: percent ?? null,
    coverage,
    unknownMs,
    outages: all.length - interfaceFailures + unrecorded.length,
    interfaceFailures,
  };
};
