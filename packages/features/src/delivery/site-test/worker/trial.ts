import { causeOf } from '@perennial/connectors/errors';
import { notSigned, runSiteCheck } from '@perennial/connectors/gateway/check';
import { type Gateway, type GatewayDeps, gatewayTo } from '@perennial/connectors/gateway/gateway';
import type { ConnectorHost } from '@perennial/connectors/ports';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { TestItem, TestResult } from '@perennial/domain/delivery/site-test/rules';
import type { ProbeResult, SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { shorten } from '@perennial/domain/text/rules';
import { asEvidence, asText, evidenceIn, msg, type Text, trusted } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import type { Store } from '../../../store.ts';

export type TestDeps = { store: Store; connectors: ConnectorHost; now: () => number };

/** `signal` aborts when the test's time is up. */
export type Tested = TestDeps & { scope: Scope; site: Site; signal: AbortSignal };

export const gatewayOf = (tested: GatewayDeps & Pick<Tested, 'scope' | 'site'>): Gateway =>
  gatewayTo(tested, tested.scope.tenant, tested.site);

/** One item of a site test, not yet run. Without a result, it does not apply to the site. */
export type Trial = { id: string; run: () => Promise<TestResult | undefined> | TestResult };

/** A string is another system's output. */
type Builder = (evidence: Text | string) => TestResult;

const resultOf =
  (outcome: TestResult['outcome']): Builder =>
  (evidence) => ({ outcome, ...asEvidence(asText(evidence)) });

export const passed: Builder = resultOf('passed');
export const warned: Builder = resultOf('warning');
export const failed: Builder = resultOf('failed');
export const notTried: Builder = resultOf('notTried');

export const byOutcome = (result: ProbeResult): TestResult =>
  (result.outcome === 'ok' ? passed : failed)(evidenceIn(result));

export const unsigned = ({ id }: Site): TestResult => notTried(msg('siteTest.unsigned', { site: id }));

/** Runs a check under the same rules as its feature does: a script, or anything through an agent, only if it is signed. */
export const tryCheck = async (
  { store, connectors, scope: { tenant }, site, signal }: Tested,
  check: Pick<SiteCheck, 'id' | 'probe'>,
  judge: (result: ProbeResult) => TestResult = byOutcome,
  inputs: readonly string[] = [],
): Promise<TestResult> => {
  const signed = () => store.checkSets.signed(tenant, site.id);
  const result = await runSiteCheck(connectors, { tenant, site, signed }, check, { signal, inputs });
  return result.evidence === notSigned ? unsigned(site) : judge(result);
};

const short = (text: Text): Text => trusted({ ...text, message: shorten(text.message, 1_000) });

/** Few enough for a production database. */
const trialsAtOnce = 4;

export const runTrials = async (trials: readonly Trial[], signal: AbortSignal): Promise<TestItem[]> => {
  const late = notTried(msg('siteTest.noTime'));
  const timeUp = new Promise<TestResult>((resolve) =>
    signal.addEventListener('abort', () => resolve(late), { once: true }),
  );
  const items = await inParallel(trials, trialsAtOnce, async ({ id, run }) => {
    try {
      const result = signal.aborted ? late : await Promise.race([timeUp, run()]);
      if (!result) return undefined;
      const text = short(evidenceIn(result));
      return { id, outcome: result.outcome, ...asEvidence(text) };
    } catch (error) {
      return { id, ...(signal.aborted ? late : failed(short(causeOf(error)))) };
    }
  });
  return items.filter((item) => item !== undefined);
};
