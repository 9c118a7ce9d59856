import { askForReview } from '@perennial/activities/contracts/quarterly-report/ask-for-review';
import { aNotice } from '@perennial/domain/contracts/change-notice/testing/a-notice';
import { afterAll, expect, test } from 'vitest';
import { openInbox } from '../../../desk/inbound/api/testing/inbox.ts';
import { seed } from '../../../prevention/health-check/testing/access-cases.ts';
import { withDocumentLink } from './url.ts';

const master = Buffer.alloc(32, 7);
const box = await openInbox(() => ({ master, print: async () => new TextEncoder().encode('%PDF') }));
const { store, clock, scopeOf, app } = box.world;
afterAll(() => box.world.close());

const consoleUrl = 'http://localhost';
const clerk = 'wang.fang@acme.example';
const mailed = (event, ticket, path, address) =>
  withDocumentLink(
    { master, consoleUrl, now: () => clock.now },
    { tenant: 'north', customer: 'acme', channel: 'email', event, ticket, address },
    consoleUrl + path,
  );
const statusOf = async (link) => (await app.request(link)).status;

test('a contact reads a health check, and no other record with its token', async () => {
  await seed(box.world, 'Acme Pharma');
  const link = mailed('health-check', 'HC-1001', '/health-checks/HC-1001', clerk);
  expect(await (await app.request(link)).text()).toContain('Download the PDF');
  expect(await (await app.request(`${link}?format=html`)).text()).toContain('Acme Pharma');
  expect(await (await app.request(`${link}?format=pdf`)).text()).toBe('%PDF');
  for (const [from, to] of [
    ['HC-1001', 'HC-1002'],
    ['acme', 'bohai'],
    ['health-check', 'assessment'],
  ])
    expect(await statusOf(link.replace(from, to))).toBe(404);
});

test('a site’s contact opens no report, and a notice only while its site lists them', async () => {
  const email = 'zhao@acme.example';
  const site = { id: 'acme-only', name: 'Plant', customer: 'acme', timeZone: 'Asia/Shanghai' };
  const contacts = [{ name: '赵工', email }];
  await box.put('sites', { ...site, contacts });
  expect(await statusOf(mailed('health-check', 'HC-1001', '/health-checks/HC-1001', email))).toBe(404);
  const { no } = await store.changeNotices.give(
    scopeOf('lead'),
    aNotice({ sentAt: clock.now, sites: [site.id] }),
  );
  const link = mailed('change-notice', no, '/changes?tab=notices', email);
  expect(await statusOf(link)).toBe(200);
  await box.put('sites', site, { ...site, id: 'acme-other', name: 'Other', contacts });
  expect(await statusOf(link)).toBe(404);
});

test('a quarterly report opens for those who may see the fee now', async () => {
  const lead = scopeOf('lead');
  const { id: contract } = (await store.contracts.list(lead)).find(({ customer }) => customer === 'acme');
  clock.now = Date.parse('2026-04-10T09:00:00+08:00');
  const record = await askForReview(store)({ tenant: 'north', contract, period: '2026-Q1' });
  await store.approvals.flush({
    workflowId: record.workflow.id,
    runId: 'run',
    record,
    events: [],
    deliveries: [],
  });
  const owner = 'owner@acme.example';
  await box.put('people', {
    id: 'owner',
    name: '陈总',
    customer: 'acme',
    roles: ['customer-owner'],
    contacts: { email: owner },
  });
  const statuses = () =>
    Promise.all(
      [clerk, owner].map((to) =>
        statusOf(`${mailed('quarterly-report', record.no, '/reports?contract=x', to)}?format=html`),
      ),
    );
  await store.identity.vendors.changeSettings(lead, { feeVisibleTo: 'everybody', reason: 'test' });
  expect(await statuses()).toEqual([200, 200]);
  await store.identity.vendors.changeSettings(lead, { feeVisibleTo: 'owner', reason: 'test' });
  expect(await statuses()).toEqual([403, 200]);
  await store.identity.activation.deactivate(lead, 'owner', 'left');
  expect(await statuses()).toEqual([403, 404]);
});
