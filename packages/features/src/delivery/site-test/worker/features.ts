/** Tries the probes and queries of a site's monitors, health checks, security reviews, dashboards and collectors. */

import { notSigned } from '@perennial/connectors/gateway/check';
import type { TestResult } from '@perennial/domain/delivery/site-test/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { CollectorGap } from '@perennial/domain/prevention/collector/rules';
import { builtInOf } from '@perennial/domain/prevention/probe/built-in-queries';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { evidenceIn, msg } from '@perennial/messages/message';
import { mappingsOf } from '../../../prevention/bi/actions/query.ts';
import { tryMapping } from '../../../prevention/bi/actions/try-mapping.ts';
import { boundMetrics, mappingAt } from '../../../prevention/bi/rules/mapping.ts';
import { queryRunner } from '../../../prevention/check-set/actions/run-queries.ts';
import { collectorRunner } from '../../../prevention/collector/actions/run.ts';
import { checksAt as healthChecksOf } from '../../../prevention/health-check/checks.ts';
import { defaultChecklist, probeOf } from '../../../prevention/health-check/rules/checklist.ts';
import { checkIdOf, hoursOf } from '../../../prevention/monitor/actions/results.ts';
import { judge } from '../../../prevention/monitor/rules/judge.ts';
import { collectorsAt } from '../../../prevention/product/queries/of-site.ts';
import { checksAt as securityChecks } from '../../../prevention/security-review/checks.ts';
import { byOutcome, failed, passed, type Tested, type Trial, tryCheck, unsigned, warned } from './trial.ts';

/** A query's rows may name people, so only its success is reported. */
const ran = (result: ProbeResult): TestResult =>
  result.outcome === 'ok' && result.rows ? passed(msg('siteTest.queryRan')) : byOutcome(result);

const monitorTrials = async (tested: Tested): Promise<Trial[]> => {
  const { store, scope, site } = tested;
  return (await store.monitors.list(scope.tenant, [site.id])).flatMap((monitor) => {
    const { probe, enabled } = monitor.settings;
    if (probe.how === 'heartbeat' || !enabled) return [];
    const id = checkIdOf(monitor.id);
    const run = async (): Promise<TestResult> => {
      const hours = await hoursOf(store, monitor);
      return tryCheck(tested, { id, probe }, (result) => {
        const { verdict, evidence: message } = judge(monitor, result, hours);
        const evidence = { ...evidenceIn(result), message };
        if (result.outcome !== 'ok' || verdict === 'unknown') return failed(evidence);
        return verdict === 'up' ? passed(evidence) : warned(evidence);
      });
    };
    return { id, run };
  });
};

/** Built-in items need extensions that a site may do without. */
const healthTrials = async (tested: Tested): Promise<Trial[]> => {
  const { store, scope, site } = tested;
  const builtIn = defaultChecklist.map((item) => canonicalText(probeOf(item, site.url) ?? {}));
  return (await healthChecksOf(store, scope, site, false)).map((check) => {
    const isOptional = builtInOf(check.probe) !== undefined || builtIn.includes(canonicalText(check.probe));
    const judgeItem = (result: ProbeResult) =>
      isOptional && result.outcome !== 'ok' ? warned(evidenceIn(result)) : ran(result);
    return { id: check.id, run: () => tryCheck(tested, check, judgeItem) };
  });
};

/** A security query returns a row without a subject for what it cannot judge. */
const judged = (result: ProbeResult): TestResult => {
  // A customer may keep MySQL's grant tables closed. The review is then inconclusive.
  if (/command denied.*\b(mysql|user|db|tables_priv|role_edges|global_grants)\b['`]/.test(result.evidence))
    return warned(evidenceIn(result));
  return result.rows?.some(([subject]) => subject === null)
    ? warned(msg('siteTest.inconclusive'))
    : ran(result);
};

const securityTrials = async (tested: Tested): Promise<Trial[]> =>
  (await securityChecks(tested.store, tested.scope, tested.site)).map((check) => ({
    id: check.id,
    run: () => tryCheck(tested, check, judged),
  }));

const metricTrials = async (tested: Tested): Promise<Trial[]> => {
  const { store, scope, site } = tested;
  const file = mappingAt(await mappingsOf(store, scope), site)?.file;
  if (!file) return [];
  return boundMetrics(file).map((metric) => ({
    id: `metric/${metric}`,
    run: async () => {
      const deps = { ...tested, runQueries: queryRunner(tested) };
      const { faults } = await tryMapping(
        deps,
        scope.tenant,
        { ...file, metrics: { [metric]: file.metrics[metric] } },
        site,
      );
      const [fault] = faults;
      if (!fault) return passed(msg('siteTest.queryRan'));
      return fault.message.includes(notSigned) ? unsigned(site) : failed(fault.message);
    },
  }));
};

const gapMessages: Partial<Record<CollectorGap, `probe.collector${'Privilege' | 'NoFile' | 'Agent'}`>> = {
  privilege: 'probe.collectorPrivilege',
  noFile: 'probe.collectorNoFile',
  agentOffline: 'probe.collectorAgent',
  agentOutdated: 'probe.collectorAgent',
};

/** A site test passes through Temporal, so it reports no output. */
const collectorTrials = async (tested: Tested): Promise<Trial[]> => {
  const { store, scope, site } = tested;
  return (await collectorsAt(store, scope, site)).map((check) => ({
    id: check.id,
    run: async () => {
      const collect = await collectorRunner(tested, scope.tenant, site);
      const { gap, error } = await collect(check);
      if (gap === 'unsigned') return unsigned(site);
      return gap
        ? warned(error ?? msg(gapMessages[gap] ?? 'probe.collectorFailed'))
        : passed(msg('probe.collectorRan'));
    },
  }));
};

export const featureTrials = async (tested: Tested): Promise<Trial[]> =>
  (
    await Promise.all(
      [monitorTrials, healthTrials, securityTrials, metricTrials, collectorTrials].map((trialsOf) =>
        trialsOf(tested),
      ),
    )
  ).flat();
