import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { aBody } from '../../testing/tenant.ts';
import { openWorld, type World } from '../../testing/world.ts';

const evidence = 'GET http://10.0.0.7/stock answered 500';
const finding = (result: string, kind = 'function') => ({
  source: 'check',
  id: 'db-10-0-0-7',
  kind,
  result,
  evidence,
});

let world: World;
let foreignTicket = '';
const runs = new Set<string>();
let answer: () => unknown = () => undefined;

beforeAll(async () => {
  world = await openWorld(() => ({
    runDiagnosis: async ({ id }) => {
      runs.add(id);
      return answer();
    },
  }));
  foreignTicket = (await world.as('bohai', 'POST', '/v1/tickets', { body: aBody({ site: 'bohai-tianjin' }) }))
    .json.no;
});
afterAll(() => world.close());
beforeEach(() => {
  world.clock.now += 3_600_000;
  runs.clear();
  answer = () => ({ findings: [finding('pass')] });
});

const start = (over = {}, key?: string) =>
  world.as('acme', 'POST', '/v1/diagnoses', {
    body: { site: 'acme-shanghai', module: 'inventory', symptom: 'error', ...over },
    key,
  });
const report = (id: string, body = {}) =>
  world.as('acme', 'POST', `/v1/diagnoses/${id}/ticket`, { body: { severity: 'department', ...body } });

test('a fault becomes one ticket with a suggested class, and only staff see the evidence', async () => {
  answer = () => ({ findings: [finding('pass'), finding('fail', 'data')] });
  const started = await start();
  expect(started.json).toMatchObject({ verdict: 'fault', suggestedClass: 'data' });
  const [first, again] = await Promise.all([report(started.json.id), report(started.json.id)]);
  const { no } = first.json.ticket;
  expect(again.json.ticket).toMatchObject({ no, state: 'new', due: { clock: 'resolution' } });
  const ticket = await world.as('acme', 'GET', `/v1/tickets/${no}`);
  expect(ticket.json).toMatchObject({
    channel: 'self-diagnosis',
    description: expect.stringMatching(/Data check: Failed\nSuggested class: Data/),
  });
  const lists = await Promise.all(
    ['/v1/diagnoses', `/v1/tickets/${no}/diagnoses`].map((path) => world.as('acme', 'GET', path)),
  );
  for (const { text } of [started, first, ticket, ...lists]) expect(text).not.toMatch(/10.0.0.7/);
  expect((await world.as('agent', 'GET', `/v1/tickets/${no}/diagnoses`)).text).toContain(evidence);
});

test('only checks that all ran and passed find no fault', async () => {
  const verdictAfter = async (result: () => unknown, over = {}) => {
    world.clock.now += 120_000;
    answer = result;
    const { json, text } = await start(over);
    expect(text).not.toMatch(/10.0.0.7/);
    return json.verdict;
  };
  const unavailable = () => {
    throw new DomainError('flow.unavailable', msg('service.jobFailed'));
  };
  expect(await verdictAfter(() => ({ findings: [finding('pass')] }))).toBe('no-fault');
  expect(await verdictAfter(() => ({ findings: [finding('pass'), finding('inconclusive')] }))).toBe(
    'inconclusive',
  );
  expect(await verdictAfter(() => ({ findings: [], failed: evidence }))).toBe('inconclusive');
  expect(await verdictAfter(unavailable)).toBe('inconclusive');
  expect(await verdictAfter(() => ({ findings: [finding('pass')] }), { module: 'quality' })).toBe(
    'inconclusive',
  );
});

test('only an outage is reported before the checks end', async () => {
  answer = () => undefined;
  const { id, verdict } = (await start()).json;
  expect([verdict, (await report(id)).status]).toEqual([undefined, 409]);
  expect((await report(id, { severity: 'down' })).json.ticket.level).toBe('P1');
  answer = () => ({ findings: [finding('fail')] });
  expect((await world.as('acme', 'GET', `/v1/diagnoses/${id}`)).json.verdict).toBe('fault');
});

test('diagnoses at once share one run, and a site gets twelve runs an hour', async () => {
  await Promise.all([1, 2, 3, 4].map(() => start()));
  expect(runs.size).toBe(1);
  const statuses = [];
  for (let i = 0; i < 12; i += 1) {
    world.clock.now += 120_000;
    statuses.push((await start()).status);
  }
  expect([runs.size, statuses.at(-2), statuses.at(-1)]).toEqual([12, 201, 429]);
});

test('a user starts thirty an hour, and none at another customer’s site', async () => {
  expect((await start({ site: 'bohai-tianjin' })).status).toBe(422);
  for (let i = 0; i < 30; i += 1) await start({ module: 'quality' });
  expect([(await start()).status, runs.size]).toEqual([429, 0]);
});

inboundContract(
  'self-diagnosis',
  () => ({
    channel: 'self-diagnosis',
    store: world.store,
    tenant: 'north',
    customer: 'acme',
    foreignTicket,
    submit: async ({ id, text }) => report((await start({}, id)).json.id, { text }),
  }),
  { authenticates: true },
);
