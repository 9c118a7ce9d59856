/** Tickets, approvals, a migration and an upgrade are open while Perennial is replaced. All of them must finish. */
import { setTimeout as wait } from 'node:timers/promises';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import type { Ready } from '@perennial/devstack/ready';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { createErpDatabase } from '@perennial/legacy-erp/demo/databases';
import { cancelDelivery, enterDelivery } from '@perennial/legacy-erp/demo/later-delivery';
import type { demoPlan } from '@perennial/legacy-erp/demo/plan';
import { migrate } from '@perennial/legacy-erp/demo/run';
import { readyFile } from '@perennial/legacy-erp/demo/stack';
import { createLegacyDatabase, fillPostgres } from '@perennial/legacy-erp/fill/postgres';
import { legacyOf } from '@perennial/legacy-erp/legacy';
import type { planFor } from '@perennial/scenarios/demo/plan-for';
import { upgrade } from '@perennial/scenarios/demo/run';
import { openWorld } from '@perennial/scenarios/demo/world';
import { everyItem } from '@perennial/store/every-item';
import { expect, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { eventsOnce, insist, liveTicket, openTicket, steps } from '../driver.ts';
import { compareWithIdeal } from '../migration/measure.ts';
import { type Front, openFront } from './front.ts';

type Scenario = {
  /** As the old build ships them. */
  plans: { demoPlan: typeof demoPlan; planFor: typeof planFor };
  /** Starts the old build with the demo's people and these settings. */
  start: (settings: Record<string, string>) => Promise<Ready>;
  hasVersion1Plan?: boolean;
  /** Replaces the old build, and returns the store's URI. Must release the signers. */
  replace: (front: Front) => Promise<string>;
};

const say = (line: string): void => void process.stdout.write(`${new Date().toISOString()} ${line}\n`);
const legacy = { rows: 6_000, seed: 7, flavour: 'postgres', faults: 'none' } as const;
const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'self-upgrade' };

const checkTickets = async (uri: string, numbers: string[]): Promise<void> => {
  const store = openStore({ uri });
  onTestFinished(store.close);
  const stored = await everyItem((page) => store.tickets.list(scope, page));
  expect(
    stored
      .filter(({ title }) => title.startsWith('load '))
      .map(({ no }) => no)
      .sort(),
  ).toEqual(numbers.toSorted());
  for (const no of numbers)
    await vi.waitFor(async () => {
      const kinds = (await store.tickets.timeline(scope, no, { limit: 500 })).items.map(({ kind }) => kind);
      expect(kinds.filter((kind) => eventsOnce.includes(kind)).sort(), no).toEqual(eventsOnce.toSorted());
      expect(await store.audit.verify(scope.tenant, `ticket/${no}`)).toEqual({ events: kinds.length });
    }, 30_000);
};

/** Returns the number of the ticket that was open throughout. */
export const runScenario = async ({ plans, start, replace, hasVersion1Plan }: Scenario): Promise<string> => {
  const closing: (() => Promise<unknown>)[] = [];
  let isLoading = true;
  onTestFinished(async () => {
    isLoading = false;
    for (const close of closing.reverse()) await close();
  }, 120_000);
  const flags = ['-c', 'wal_level=logical'];
  const [old, erp] = await Promise.all([startPostgres(flags), startPostgres(flags)]);
  closing.push(old.stop, erp.stop);
  const databases = {
    DEMO_ERP_LEGACY: await createLegacyDatabase(old.url, 'erp2009'),
    DEMO_ERP_NEW: await createErpDatabase(erp.url, 'erp'),
    DEMO_ERP_REHEARSAL: await createErpDatabase(erp.url, 'erp_rehearsal'),
  };
  await fillPostgres(databases.DEMO_ERP_LEGACY, legacyOf(legacy));
  let key = '';
  const startOld = async (settings: Record<string, string>) => {
    const ready = await start({ ...settings, ...databases });
    key = ready.keys?.agent ?? '';
    return { ready: readyFile.parse(ready), stop: async () => {} };
  };
  const { ready, people, places } = await openWorld(
    { start: startOld, sites: { faults: ['none', 'none'], agent: 0 }, say },
    closing,
  );
  const { intake } = ready;
  const front = openFront(intake);
  // The first release's rehearsal shows no step that can make a safety copy, which a lead must accept.
  const acceptMissingCopy = async (): Promise<boolean> => {
    for (const { id } of hasVersion1Plan ? places.slice(1) : []) {
      const site = `/v1/upgrades/U-1001/sites/${id}`;
      const { blockers } = await people.lead.call('GET', site, z.any());
      const finding = blockers.find((one) => /^site\.copy(Method)?$/.test(one.finding))?.finding;
      if (!finding) continue;
      await people.lead.call('POST', `${site}/accept`, z.unknown(), { finding, reason: 'saved by hand' });
      say(`${id}: accepted ${finding}`);
      await wait(2_000);
      return true;
    }
    return false;
  };
  const story = { say, until: Date.now() + 15 * 60_000, unblock: acceptMissingCopy };

  const { text, checklist } = await plans.demoPlan('postgres', 0);
  const closed = await liveTicket(intake, key, 'load closed by the old build');
  const longLived = await openTicket(intake, key, 'load across the upgrade');
  const upgrading = upgrade(people, await plans.planFor(places.slice(1).map(({ id }) => id)), story);
  const migrating = migrate(ready, text, checklist, story, {
    work: () => enterDelivery(databases.DEMO_ERP_NEW),
    carried: () => cancelDelivery(databases.DEMO_ERP_NEW),
    goesBack: false,
  });
  const numbers = [closed.no, longLived.no];
  const load = async (): Promise<void> => {
    for (; isLoading; await wait(1_000))
      numbers.push((await liveTicket(intake, key, `load ${numbers.length}`)).no);
  };
  const replacing = async (): Promise<string> => {
    await vi.waitFor(() => expect([...front.held].sort()).toEqual(['M-1001.load.1', 'U-1001.plan.1']), {
      timeout: 400_000,
      interval: 250,
    });
    say('the migration and the upgrade wait for signatures; replacing Perennial');
    const replaced = replace(front).finally(() => {
      isLoading = false;
    });
    const [uri] = await Promise.all([replaced, load(), load()]);
    say(`replaced, under the load of ${numbers.length - 2} tickets`);
    return uri;
  };
  const [upgraded, migrated, uri] = await Promise.all([upgrading, migrating, replacing()]);
  for (const [command, body] of steps())
    await insist(`${intake}/v1/tickets/${longLived.no}/${command}`, key, body);

  expect([upgraded.outcome, migrated.outcome]).toEqual(['closed', 'closed']);
  expect(migrated.approvals).toContainEqual(
    expect.objectContaining({ no: 'M-1001.load.1', state: expect.stringMatching(/approved|execut/) }),
  );
  expect(await people.lead.call('GET', `/v1/upgrades/${upgraded.no}/progress`, z.unknown())).toMatchObject({
    sites: { total: 2, done: 2 },
  });
  const site = `/v1/upgrades/${upgraded.no}/sites/${places[1]?.id}`;
  await people.lead.call('POST', `${site}/rollback`, z.unknown(), { reason: 'too slow' });
  // A plan of version 1 cannot declare what its steps change, so its rollback is carried out but not verified.
  const rollback = hasVersion1Plan
    ? { verdict: 'failed', comparison: { evidence: expect.stringContaining('`mayChange` does not declare') } }
    : { verdict: 'passed' };
  await expect
    .poll(() => acceptMissingCopy().then(() => people.lead.call('GET', site, z.unknown())), {
      timeout: 180_000,
      interval: 1_000,
    })
    .toMatchObject({ state: 'rolled-back', blockers: [], rollback });
  await checkTickets(uri, numbers);
  expect(await compareWithIdeal(old.url, databases.DEMO_ERP_NEW, legacy)).toMatchObject({
    lost: 0,
    doubled: 0,
  });
  return longLived.no;
};
