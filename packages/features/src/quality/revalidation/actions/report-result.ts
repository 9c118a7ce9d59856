/** A person reports the result of a test. */

import { randomUUID } from 'node:crypto';
import { minuteMs } from '@perennial/domain/contracts/calendar/dates';
import { isSameVersion } from '@perennial/domain/delivery/release/versions';
import type { EvidenceFile } from '@perennial/domain/delivery/upgrade/manual/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { resultBody } from '../model.ts';
import { currentPack, scopeOf } from '../queries/pack.ts';
import { allTests, type PackTest } from '../rules/pack.ts';
import { namesProduction, namesSite } from '../rules/test-system.ts';
import { mayActAs } from '../rules/tests.ts';
import type { Place, Revalidation, TestRun } from '../rules.ts';
import { edited, personOf, requireInstalled, type Step, type StepDeps } from './steps.ts';

const placeOf = async (
  store: Store,
  record: Revalidation,
  test: PackTest,
  system: string | undefined,
): Promise<Place> => {
  const refused = (why: Message): DomainError => invalidField('/testSystem', 'place', why);
  if (
    system === undefined ||
    namesSite(system, { id: record.site, name: record.siteName }) ||
    namesProduction(system)
  ) {
    if (test.writes) throw refused(msg('revalidation.writes', { test: test.id }));
    return { kind: 'site', name: record.siteName };
  }
  if (
    test.runs.some(
      ({ verdict, place, isOutdated }) => verdict === 'failed' && place.kind === 'site' && !isOutdated,
    )
  )
    throw refused(msg('revalidation.failedAtSite', { test: test.id }));
  const sites = await everyItem((page) => store.registers.list(scopeOf(record), 'sites', page));
  const site = sites.find((one) => one.customer === record.customer && namesSite(system, one));
  if (!site) return { kind: 'testSystem', name: system };
  if (!site.staging) throw refused(msg('revalidation.notTestSystem', { site: site.name }));
  const { version = record.version } =
    site.installed?.find(({ product }) => product === record.product) ?? {};
  if (!isSameVersion(version, record.version))
    throw refused(msg('revalidation.otherVersion', { site: site.name, version, wanted: record.version }));
  return { kind: 'testSystem', name: site.name };
};

const filesOf = async (store: Store, scope: Scope, given: string[]): Promise<EvidenceFile[]> => {
  const hashes = [...new Set(given)];
  if ((await store.attachments.exists(scope, hashes)).length < hashes.length)
    throw invalidField('/attachments', 'unknown', msg('attachment.notFound'));
  const files = await store.attachments.describe(scope, hashes);
  return files.map(({ sha256, name = sha256.slice(0, 12), bytes }) => ({ sha256, name, bytes }));
};

const maxRuns = 50;
/** The same report within this time is a second press of the button. */
const repeatMs = 10 * minuteMs;

export const resultStep = ({ store, now }: StepDeps): Step<typeof resultBody> => ({
  name: 'results',
  summary: 'Report the result of a test',
  description:
    'For a manual test, or a probe that could not run at the site. Earlier results stay in the pack.',
  permission: 'revalidation.test',
  body: resultBody,
  async apply(old, body, scope) {
    const { no, customer, upgrade, site } = old;
    const by = await personOf(store, scope);
    const { pack } = await currentPack(store, old);
    const test = allTests(pack).find(({ id }) => id === body.test);
    if (!test) throw invalidField('/test', 'unknown', msg('revalidation.noTest', { no, test: body.test }));
    if (!test.role)
      throw invalidField('/test', 'measured', msg('revalidation.notReportable', { test: test.id }));
    if (!mayActAs(scope.actor, test.role))
      throw new DomainError(
        'auth.forbidden',
        msg('revalidation.otherRole', { test: test.id, role: test.role }),
      );
    if (test.runs.length >= maxRuns)
      throw invalidField('/test', 'limit', msg('revalidation.tooManyRuns', { test: test.id, max: maxRuns }));
    await requireInstalled(store, old);
    const place = await placeOf(store, old, test, body.testSystem);
    const files = await filesOf(store, scope, body.attachments);
    const result = { verdict: body.verdict, observed: { zh: body.observed, en: body.observed } };
    const action = 'result-reported';
    const { at: lastAt = 0, ...last } = test.runs.at(-1) ?? {};
    // Results are ordered by time, also if a worker's clock is ahead.
    const at = Math.max(now(), lastAt + 1, (old.editedAt ?? 0) + 1, pack.installation.at ?? 0);
    if (
      at < lastAt + repeatMs &&
      canonicalText(last) === canonicalText({ ...result, place, files, by: by.name })
    )
      return { record: old, action };
    const run: Omit<TestRun, 'tenant' | 'rev'> = {
      id: randomUUID(),
      customer,
      upgrade,
      target: site,
      version: pack.protocol.to,
      place,
      reported: { by, files },
      results: [{ ...result, test: test.id, testHash: test.hash, at }],
      openedAt: at,
    };
    return {
      record: edited(old, at),
      action,
      also: async (session) => (await store.testRuns.within(session)).insertAll(scope, [run], 'reported'),
    };
  },
});
