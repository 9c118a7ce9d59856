import { askForReview } from '@perennial/activities/contracts/quarterly-report/ask-for-review';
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

test('a site’s contact loses a report when they move to another site', async () => {
  const contacts = [{ name: '赵工', email: 'zhao@acme.example' }];
  const { site } = await store.healthChecks.get(scopeOf('lead'), 'HC-1001');
  const own = { id: site, name: 'Plant', customer: 'acme', timeZone: 'Asia/Shanghai' };
  await box.put('sites', { ...own, contacts });
  const link = `${mailed('health-check', 'HC-1001', '/health-checks/HC-1001', contacts[0].email)}?format=html`;
  expect(await statusOf(link)).toBe(200);
  await box.put('sites', own);
  await box.put('sites', { ...own, id: 'acme-other', contacts });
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
