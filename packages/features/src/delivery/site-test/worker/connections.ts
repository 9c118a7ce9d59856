/** Tries each address that the register has for a site. */
import { isMysqlAddress } from '@perennial/connectors/database/mysql/address';
import { checkRoute, type DirectDatabase, directDatabases } from '@perennial/connectors/gateway/addresses';
import { inspectFolder } from '@perennial/connectors/gateway/folder';
import { runProbe } from '@perennial/connectors/probe/run';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { agentSilentMs, type TestResult } from '@perennial/domain/delivery/site-test/rules';
import type { TargetRef } from '@perennial/domain/delivery/upgrade/target/rules';
import type { Probe } from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import { byOutcome, failed, gatewayOf, passed, type Tested, type Trial } from './trial.ts';

const timeoutMs = 10_000;

const tryAgent = async ({ store, scope, site, now }: Tested, id: string): Promise<TestResult> => {
  const { agent } = (await store.agents.find(scope.tenant, id)) ?? {};
  if (agent?.site !== site.id || agent.revokedAt !== undefined)
    return failed(msg('siteTest.noAgent', { id }));
  if (now() - (agent.seenAt ?? 0) > agentSilentMs) return failed(msg('siteTest.agentSilent', { id }));
  return passed(msg('siteTest.agentPolls', { id }));
};

const tryTarget = async (tested: Tested, target: TargetRef, runsScripts: boolean): Promise<TestResult> => {
  if (target.kind === 'agent') return tryAgent(tested, target.id);
  const { folder } = target;
  const { isWritable, hasBash } = await inspectFolder(gatewayOf(tested), target, tested.signal);
  if (!isWritable) return failed(msg('siteTest.noFolder', { folder }));
  return runsScripts && !hasBash
    ? failed(msg('siteTest.noBash'))
    : passed(msg('siteTest.folderWritable', { folder }));
};

/** `runsScripts`: the site is upgraded by scripts. */
export const targetTrials = (tested: Tested, runsScripts: boolean): Trial[] => {
  const { id, target } = tested.site;
  if (target) return [{ id: 'target', run: () => tryTarget(tested, target, runsScripts) }];
  return runsScripts ? [{ id: 'target', run: () => failed(msg('rollout.noTarget', { id })) }] : [];
};

const tryDatabase = async (
  { signal }: Tested,
  { field, direct }: DirectDatabase,
  engine: DatabaseEngine | undefined,
): Promise<TestResult> => {
  const probe: Probe = { how: 'sql', query: 'SELECT current_user', timeoutMs };
  const { outcome, rows, evidence } = await runProbe(probe, direct, {
    signal,
    anyRole: field === 'connection',
  });
  if (outcome !== 'ok') return failed(evidence);
  const found = isMysqlAddress((await direct.database()).url) ? 'mysql' : 'postgresql';
  if (engine && found !== engine) return failed(msg('siteTest.otherEngine', { found, engine }));
  return passed(msg('siteTest.connected', { user: rows?.[0]?.[0] ?? '' }));
};

export const databaseTrials = (tested: Tested, engine: DatabaseEngine | undefined): Trial[] =>
  directDatabases(gatewayOf(tested)).map((one) => ({
    id: one.field,
    run: () => tryDatabase(tested, one, engine),
  }));

export const addressTrials = (tested: Tested): Trial[] => {
  const { site, signal } = tested;
  const { url, prometheus } = site;
  const route = checkRoute(gatewayOf(tested));
  if ('agent' in route) return [{ id: 'checkAgent', run: () => tryAgent(tested, route.agent) }];
  const probes: Record<string, Probe> = {};
  if (url) {
    const { port, protocol } = new URL(url);
    probes.url = {
      how: 'tcp',
      host: 'site',
      port: Number(port) || (protocol === 'https:' ? 443 : 80),
      timeoutMs,
    };
  }
  if (prometheus) probes.prometheus = { how: 'promql', query: 'vector(1)', timeoutMs };
  return Object.entries(probes).map(([id, probe]) => ({
    id,
    run: () => runProbe(probe, route.direct, { signal }).then(byOutcome),
  }));
};
