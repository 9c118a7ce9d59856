/** The checks of a site agent. It runs only what is in the signed set, and goes on while it is cut off from the vendor. */

import { setMaxListeners } from 'node:events';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { comparisonCheckId, namesDatabase } from '@perennial/domain/delivery/site-data/comparison';
import type { AgentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import type { AgentWork } from '@perennial/domain/delivery/upgrade/agent/task';
import { textHash } from '@perennial/domain/platform/hash/text';
import { checksIn, contentOf } from '@perennial/domain/prevention/probe/check-set';
import {
  type AnyProbe,
  type CheckSetContent,
  type ProbeResult,
  probeLimits,
  type ScheduledResult,
  type SiteCheck,
} from '@perennial/domain/prevention/probe/rules';
import { msg } from '@perennial/messages/message';
import { reasonOf } from '../errors.ts';
import type { UpgradeTarget } from '../upgrade/ports.ts';
import type { ProbeSite } from './port.ts';
import { resultBuffer } from './result-buffer.ts';
import { refusal, runProbe } from './run.ts';
import { agentSecrets } from './site.ts';

export type AgentChecks = {
  /** What the next message carries. */
  report: () => { setHash?: string; results: ScheduledResult[] };
  confirm: (results: readonly ScheduledResult[]) => void;
  /** Replaces the set with the vendor's. Null stops all checks. */
  update: (text: string | null) => void;
  /** Undefined for a check that is not in the set. */
  run: (work: AgentWork & { kind: 'check' }, signal: AbortSignal) => Promise<ProbeResult> | undefined;
  /** Calls the listener after each scheduled result. */
  onResult: (listener: () => void) => void;
  stop: () => void;
};

type Options = NonNullable<AgentConfig['checks']> & {
  folder: string;
  secrets?: AgentConfig['secrets'];
  cover?: AgentConfig['cover'];
  target: UpgradeTarget;
  log: (line: string) => void;
};

const batch = 400;

const sendable = (result: ProbeResult): ProbeResult =>
  Buffer.byteLength(JSON.stringify(result)) > probeLimits.agentResultBytes
    ? refusal(msg('probe.tooLarge'))
    : result;

/** The customer has signed these hosts, so they may be internal. */
const hostsOf = ({ url, prometheus, checks }: CheckSetContent): string[] => {
  const urls = [
    url,
    prometheus,
    ...checks.map(({ probe }) => (probe.how === 'http' ? probe.url : undefined)),
  ];
  const named = urls.flatMap((one) => URL.parse(one ?? '')?.hostname || []);
  return [
    ...named,
    ...named.map((host) => host.replace(/^\[|\]$/g, '')),
    ...checks.flatMap(({ probe }) => ('host' in probe ? probe.host : [])),
  ];
};

export const agentChecks = ({
  folder,
  database,
  onlySet,
  secrets,
  cover,
  target,
  log,
}: Options): AgentChecks => {
  const home = join(folder, '.perennial', 'checks');
  mkdirSync(home, { recursive: true });
  const setFile = join(home, 'set.json');
  const buffer = resultBuffer(join(home, 'results.ndjson'));
  let set:
    | { hash: string; checks: SiteCheck<AnyProbe>[]; site: ProbeSite; ended: AbortController }
    | undefined;
  let offered: string | undefined;
  let listener = (): void => undefined;

  const schedule = ({ id, probe, everyMs }: SiteCheck, site: ProbeSite, signal: AbortSignal): void => {
    if (everyMs === undefined) return;
    const once = async (): Promise<void> => {
      const began = Date.now();
      try {
        const { at, tookMs, outcome, value, path, evidence } = await runProbe(probe, site, { signal });
        if (signal.aborted) return;
        buffer.add({ check: id, at, tookMs, outcome, value, path, evidence: evidence.slice(0, 500) });
        listener();
      } catch (error) {
        if (signal.aborted) return;
        log(`failed to keep the result of ${id}: ${reasonOf(error)}`);
      }
      timer = setTimeout(once, Math.max(0, began + everyMs - Date.now()));
    };
    let timer = setTimeout(once, Math.random() * Math.min(everyMs, 2_000));
    signal.addEventListener('abort', () => clearTimeout(timer));
  };

  const use = (text: string): void => {
    offered = text === '' ? undefined : textHash(text);
    if (offered !== undefined && onlySet !== undefined && offered !== onlySet) {
      log(`refused check set ${offered}: checks.onlySet names another`);
      return;
    }
    const content = offered === undefined ? undefined : contentOf({ text });
    writeFileSync(`${setFile}.new`, text);
    renameSync(`${setFile}.new`, setFile);
    set?.ended.abort();
    set = undefined;
    if (!content || offered === undefined) return;
    const connect = async () => {
      if (database === undefined) throw new Error("The agent's file has no checks.database");
      return { url: database, trusted: true, atAgent: true };
    };
    const site = {
      url: content.url,
      prometheus: content.prometheus,
      prometheusAuth: content.prometheusAuth,
      secret: agentSecrets(secrets),
      prometheusSecret: agentSecrets(secrets),
      allow: hostsOf(content),
      ownHosts: hostsOf(content),
      database: connect,
      localFolder: folder,
      ask: target.ask,
      openTarget: async () => ({ ...target, close: async () => undefined }),
      secrets: database === undefined ? [] : [database],
      ownDatabases: cover?.databases,
    };
    set = { hash: offered, checks: checksIn(content), site, ended: new AbortController() };
    setMaxListeners(0, set.ended.signal);
    for (const check of content.checks) schedule(check, site, set.ended.signal);
    log(`running check set ${offered} with ${content.checks.length} checks`);
  };

  const askWithDatabase: UpgradeTarget['ask'] = (question, waiting) =>
    database === undefined || namesDatabase(target.journal?.env)
      ? target.ask(question, waiting)
      : target.ask({ ...question, env: { ...question.env, DATABASE_URL: database } }, waiting);

  if (existsSync(setFile)) use(readFileSync(setFile, 'utf8'));
  return {
    report: () => ({ ...(offered && { setHash: offered }), results: buffer.oldest(batch) }),
    confirm: buffer.remove,
    update: (text) => use(text ?? ''),
    run: ({ setHash, id, inputs }, signal) => {
      const check = set?.hash === setHash ? set.checks.find((one) => one.id === id) : undefined;
      const ask = id === comparisonCheckId ? askWithDatabase : target.ask;
      return set && check && runProbe(check.probe, { ...set.site, ask }, { inputs, signal }).then(sendable);
    },
    onResult: (next) => {
      listener = next;
    },
    stop: () => set?.ended.abort(),
  };
};
