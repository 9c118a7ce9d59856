import { DomainError } from '@perennial/domain/errors';
import { coded } from '@perennial/messages/message';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { openWorld, type World } from '../../../testing/world.ts';
import { openTicket } from '../../ticket/actions/open-ticket.ts';

let world: World;
let stored: World['flow']['answer'];
beforeAll(async () => {
  world = await openWorld();
  stored = world.flow.answer;
});
afterAll(() => world.close());
beforeEach(() => {
  // Far enough for the alerts of one test not to count towards a storm in the next.
  world.clock.now += 6 * 60_000;
  world.given.length = 0;
  world.flow.answer = stored;
});

const labels = {
  alertname: 'StockSyncStalled',
  site: 'acme-shanghai',
  module: 'inventory',
  severity: 'critical',
};
/** As Alertmanager writes it, fields included that nobody here reads. */
const anAlert = (fingerprint: string, over: object = {}) => ({
  status: 'firing',
  labels,
  annotations: { summary: 'stock sync stands still', description: 'no row since 08:40' },
  startsAt: '2026-01-05T00:41:00.123456789Z',
  endsAt: '0001-01-01T00:00:00Z',
  generatorURL: 'http://prometheus/graph?g0.expr=up',
  fingerprint,
  ...over,
});
const send = (alerts: unknown[], over: object = {}) =>
  world.as('agent', 'POST', '/v1/hooks/alertmanager', {
    body: {
      version: '4',
      groupKey: '{}:{alertname="StockSyncStalled"}',
      truncatedAlerts: 0,
      status: 'firing',
      receiver: 'perennial',
      groupLabels: {},
      commonLabels: {},
      commonAnnotations: {},
      externalURL: 'http://alertmanager',
      alerts,
      ...over,
    },
  });
const alertsOf = async () =>
  (await world.store.tickets.list(world.scopeOf('agent'), { limit: 200 })).items.filter(
    (t) => t.type === 'alert',
  );

test('a firing alert opens a ticket of type alert with the level of its severity', async () => {
  const { status, json } = await send([anAlert('f-open')]);
  expect(status).toBe(200);
  expect(json.items).toMatchObject([{ fingerprint: 'f-open', outcome: 'opened' }]);
  const ticket = (await alertsOf()).find((t) => t.fingerprint === 'f-open');
  expect(ticket).toMatchObject({
    no: json.items[0]?.no,
    level: 'P1',
    channel: 'alert',
    title: 'stock sync stands still',
    site: 'acme-shanghai',
    customer: 'acme',
    openedAt: world.clock.now,
  });
});

test('one fingerprint is one ticket, however often and in how many requests at once it comes', async () => {
  const replies = await Promise.all(Array.from({ length: 8 }, () => send([anAlert('f-many')])));
  expect(replies.map((r) => r.status)).toEqual(Array.from({ length: 8 }, () => 200));
  await send([anAlert('f-many', { annotations: { summary: 'stock sync stands still for 20 min' } })]);
  expect((await alertsOf()).filter((t) => t.fingerprint === 'f-many')).toHaveLength(1);
});

test('repetitions at once whose words differ are still one ticket', async () => {
  const worded = (i: number) => anAlert('f-worded', { annotations: { summary: `behind by ${i} min` } });
  const replies = await Promise.all(Array.from({ length: 6 }, (_, i) => send([worded(i)])));
  expect(replies.map((r) => r.status)).toEqual(Array.from({ length: 6 }, () => 200));
  expect((await alertsOf()).filter((t) => t.fingerprint === 'f-worded')).toHaveLength(1);
});

test('two fingerprints in one request are two tickets', async () => {
  await send([anAlert('f-a'), anAlert('f-b', { labels: { ...labels, severity: 'info' } })]);
  const levels = Object.fromEntries((await alertsOf()).map((t) => [t.fingerprint, t.level]));
  expect(levels).toMatchObject({ 'f-a': 'P1', 'f-b': 'P3' });
});

const ticketOf = async (no = '') => {
  const found = await world.store.tickets.get(world.scopeOf('agent'), no);
  if (!found) throw new Error(`no ticket ${no}`);
  return found.record;
};
const open = async (alert: object, over: object = {}) =>
  ticketOf((await send([alert], over)).json.items[0]?.no);
const resolve = async (no: string) => {
  const before = await ticketOf(no);
  const record = { ...before, state: 'resolved' as const, rev: before.rev + 1 };
  await world.store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'r',
    record,
    events: [],
    archive: false,
  });
};
const updates = (isDetails: boolean) =>
  world.given.flatMap(({ envelope: { name, id, body } }) =>
    name === 'updates' && (id === 'alert-details') === isDetails && body.visibility === 'internal'
      ? [body.text]
      : [],
  );
const notes = () => updates(false);
const details = () => updates(true);
const labelled = (fingerprint: string, more: object) =>
  anAlert(fingerprint, { labels: { ...labels, ...more } });

describe('episodes', () => {
  const later = { startsAt: '2026-01-05T02:00:00Z' };

  test('an alert that fires again after its ticket was resolved opens a linked ticket', async () => {
    const first = await open(anAlert('e-again'));
    await send([anAlert('e-again', { status: 'resolved', endsAt: '2026-01-05T01:10:00Z' })]);
    await resolve(first.no);
    const { json } = await send([anAlert('e-again', later)]);
    expect(json.items).toMatchObject([{ outcome: 'opened', previous: first.no }]);
    const second = await ticketOf(json.items[0]?.no);
    expect(second).toMatchObject({
      level: 'P1',
      state: 'new',
      description: expect.stringContaining(first.no),
    });
    expect(second.clocks.map(({ state }) => state)).toContain('running');
    // A late copy of the first episode's end is not the second's.
    world.given.length = 0;
    await send([anAlert('e-again', { status: 'resolved', endsAt: '2026-01-05T01:10:00Z' })]);
    expect(world.given.map(({ workflowId }) => workflowId)).toEqual([`ticket/north/${first.no}`]);
  });

  test('before that, the new episode is noted on the ticket, once', async () => {
    const { no } = await open(anAlert('e-flap'));
    for (const _ of [1, 2]) expect((await open(anAlert('e-flap', later))).no).toBe(no);
    expect(notes()).toEqual([expect.stringContaining('New alerts: 1. This ticket now has 2.')]);
  });

  test('a ticket that is resolved while the episode arrives does not swallow it', async () => {
    const { no } = await open(anAlert('e-race'));
    world.flow.answer = async (given) => {
      await resolve(no);
      return stored(given);
    };
    expect((await open(anAlert('e-race', later))).no).not.toBe(no);
  });

  test('the same episode, also in another time zone, is noted as still firing', async () => {
    const { no } = await open(anAlert('e-same', later));
    await resolve(no);
    expect((await open(anAlert('e-same', { startsAt: '2026-01-05T10:00:00+08:00' }))).no).toBe(no);
    expect(notes()).toEqual([expect.stringContaining('still firing')]);
  });

  test('one fingerprint at two sites is two tickets', async () => {
    const { json } = await send([anAlert('e-sites'), labelled('e-sites', { site: 'Bohai-Tianjin' })]);
    const tickets = await Promise.all(json.items.map(({ no }) => ticketOf(no)));
    expect(tickets.map(({ site }) => site)).toEqual(['acme-shanghai', 'bohai-tianjin']);
  });

  test('a ticket from before episodes were stored is recognised', async () => {
    const { startsAt } = anAlert('');
    const request = {
      type: 'alert',
      channel: 'alert',
      impact: 'site',
      urgency: 'critical',
      title: 'old',
      description: 'old',
      site: labels.site,
      module: labels.module,
      requester: { name: 'alert' },
      attachments: [],
      fingerprint: 'e-old',
    };
    const deps = { store: world.store } as Parameters<typeof openTicket>[0];
    const { record } = await openTicket(
      deps,
      world.scopeOf('agent'),
      request,
      world.clock.now,
      `alert:e-old:${startsAt}`,
    );
    await resolve(record.no);
    expect((await send([anAlert('e-old')])).json.items).toMatchObject([{ no: record.no, outcome: 'known' }]);
    const ended = await send([anAlert('e-old', { status: 'resolved' })]);
    expect(ended.json.items).toMatchObject([{ no: record.no, outcome: 'ended' }]);
    const again = await send([anAlert('e-old', later)]);
    expect(again.json.items).toMatchObject([{ previous: record.no, outcome: 'opened' }]);
  });
});

describe('severities', () => {
  test.each([
    ...['Critical', 'P1', 'page', 'emergency', '严重', ' SEV-1 ', 'Ｐ１'].map((severity) => [severity, 'P1']),
    ['ERROR', 'P2'],
    ['p2', 'P2'],
    ['P3', 'P3'],
    ['Info', 'P3'],
  ])('%s is %s', async (severity, level) => {
    const ticket = await open(labelled(`s-${severity}`, { severity }));
    expect(ticket.level).toBe(level);
    expect(ticket.description).not.toContain('Unknown severity');
  });

  test.each(['purple', 'constructor'])('the unknown severity %s is shown on the ticket', async (severity) => {
    const ticket = await open(labelled(`s-${severity}`, { severity }));
    expect(ticket).toMatchObject({
      urgency: 'normal',
      description: expect.stringContaining(`Unknown severity "${severity}"`),
    });
  });

  test("the vendor's mapping comes first", async () => {
    const rows = [{ id: 'ours', values: ['红色', 'Minor'], level: 'P1' }];
    const put = await world.as('lead', 'PUT', '/v1/registers/alert-severities', {
      body: { rows, reason: 'ours' },
    });
    expect(put.status).toBe(200);
    for (const severity of ['红色', 'MINOR'])
      expect((await open(labelled(`s-${severity}`, { severity }))).level).toBe('P1');
  });
});

describe('storms', () => {
  const storm = (name: string, from: number, to: number, over: object = {}) =>
    Array.from({ length: to - from }, (_, at) => ({
      ...labelled(`${name}-${from + at}`, { alertname: name, instance: `db-${from + at}:9100` }),
      ...over,
    }));
  const numbers = (items: { no: string }[]) => [...new Set(items.map(({ no }) => no))];

  test('a large group is one ticket with a count, which grows with the group and ends with its last alert', async () => {
    const { status, json } = await send(storm('Down', 0, 600, { generatorURL: 'x'.repeat(3_000) }));
    expect([status, json.items.length]).toEqual([200, 600]);
    const [no, ...others] = numbers(json.items);
    expect(others).toEqual([]);
    const { title, description, level } = await ticketOf(no);
    expect([title, level]).toEqual(['Down (600 条告警 / alerts)', 'P1']);
    expect(description).not.toContain('db-0');
    expect(details()).toEqual([expect.stringContaining('instance=db-0:9100')]);

    world.clock.now += 3_600_000;
    expect(numbers((await send(storm('Down', 590, 602))).json.items)).toEqual([no]);
    expect(notes()).toEqual([expect.stringContaining('New alerts: 2. This ticket now has 602.')]);
    const ends = () => world.given.filter(({ envelope }) => envelope.name === 'alert-ended');
    await send(storm('Down', 1, 602, { status: 'resolved' }));
    expect(ends()).toHaveLength(0);
    await send(storm('Down', 0, 1, { status: 'resolved' }));
    expect(ends()).toHaveLength(1);
  });

  test('a storm ends with its group, although the sender left some ends out', async () => {
    await send(storm('Cut', 0, 12));
    await send(storm('Cut', 0, 10, { status: 'resolved' }), { status: 'resolved', truncatedAlerts: 2 });
    expect(world.given.map(({ envelope }) => envelope.name)).toEqual(['updates', 'alert-ended']);
  });

  test('a critical alert among minor ones gets a ticket of its own level', async () => {
    const minor = storm('Slow', 0, 201, { labels: { ...labels, severity: 'info' } });
    const { json } = await send([...minor, anAlert('storm-critical')]);
    const tickets = await Promise.all(numbers(json.items).map(ticketOf));
    expect(tickets.map(({ level }) => level)).toEqual(['P3', 'P1']);
  });

  test('alerts that arrive one by one, at the same time, are folded after twenty', async () => {
    const replies = await Promise.all(storm('Each', 0, 30).map((alert) => send([alert])));
    expect(numbers(replies.flatMap(({ json }) => json.items))).toHaveLength(21);
  });
});

describe('what a ticket keeps', () => {
  test('labels and links; texts that are too long are shortened', async () => {
    const long = '😀'.repeat(30_000);
    const ticket = await open(
      anAlert(long, {
        labels: { ...labels, instance: 'db-7:5432', alertname: long, query: long },
        annotations: { summary: long, description: long, runbook_url: 'https://wiki.example/db' },
        generatorURL: `http://prometheus/graph?${'x'.repeat(9_000)}`,
      }),
    );
    expect(ticket.title).toBe(`${'😀'.repeat(199)}…`);
    expect(details()[0].length).toBeLessThanOrEqual(20_000);
    for (const kept of ['instance=db-7:5432', 'https://wiki.example/db', 'http://prometheus/graph?x'])
      expect(details()[0]).toContain(kept);
  });

  test('the customer reads the summary, and no label, annotation or link', async () => {
    const { no, description } = await open(
      anAlert('k-private', {
        labels: { ...labels, neighbour: 'PRIVATE-label' },
        annotations: {
          summary: 'Disk full',
          description: 'PRIVATE-text',
          runbook_url: 'https://PRIVATE-wiki',
        },
        generatorURL: 'http://PRIVATE-prometheus',
        dashboardURL: 'http://PRIVATE-dashboard',
        valueString: 'PRIVATE-value',
      }),
    );
    expect(description).toBe('Disk full');
    const read = await world.as('acme', 'GET', `/v1/tickets/${no}`);
    expect([read.status, JSON.stringify([read.json, await ticketOf(no)]).includes('PRIVATE')]).toEqual([
      200,
      false,
    ]);
    expect(details()[0].match(/PRIVATE/g)).toHaveLength(6);
  });

  test('a note that Temporal could not take is added by the retry, once', async () => {
    world.flow.answer = async () => {
      throw new DomainError('flow.unavailable', coded({ message: 'away' }), { retryAfterS: 5 });
    };
    const alerts = [anAlert('k-late-1'), anAlert('k-late-2')];
    expect((await send(alerts)).status).toBe(503);
    expect((await alertsOf()).filter(({ fingerprint }) => fingerprint?.startsWith('k-late'))).toHaveLength(2);
    world.flow.answer = stored;
    world.given.length = 0;
    for (const _ of [1, 2]) expect((await send(alerts)).status).toBe(200);
    expect(details()).toEqual(Array(2).fill(expect.stringContaining('no row since 08:40')));
  });

  test('the number of alerts that the sender left out, also when it grows', async () => {
    const ticket = await open(anAlert('k-cut'), { truncatedAlerts: 7 });
    expect(ticket.description).toContain('7 more alerts were left out');
    for (const truncatedAlerts of [7, 9]) await send([anAlert('k-cut')], { truncatedAlerts });
    expect(notes()).toEqual([expect.stringContaining('9 more alerts were left out')]);
  });

  test("Grafana's webhook, without a module or a severity", async () => {
    const alert = anAlert('k-grafana', {
      labels: { alertname: 'Disk', site: labels.site, module: 'payroll' },
      annotations: null,
      values: { B: 97 },
      valueString: '[ var=B value=97 ]',
      panelURL: 'http://grafana/d/1',
    });
    const ticket = await open(alert, { version: '1', orgId: 1, state: 'alerting' });
    expect(ticket).toMatchObject({ title: 'Disk', urgency: 'normal' });
    expect(details()[0]).toMatch(/value=97.*http:\/\/grafana\/d\/1/s);
    for (const kept of ['no severity label', `filed under ${ticket.module}`])
      expect(ticket.description).toContain(kept);
  });
});

test('alerts of an unknown site are mailed to the vendor, once a day', async () => {
  const rows = [
    { id: 'ops', name: 'Ops', roles: ['lead'], locale: 'en', contacts: { email: 'ops@north.example' } },
  ];
  await world.as('lead', 'PUT', '/v1/registers/people', { body: { rows, reason: 'joined' } });
  for (const _ of [1, 2])
    expect((await send([labelled('lost', { site: 'mars', instance: 'db-9' })])).status).toBe(422);
  const { items } = await world.store.deliveries.list(world.scopeOf('lead'), { ticket: 'mars', limit: 10 });
  expect(items.filter(({ recipient }) => recipient === 'ops').map(({ payload }) => payload.text)).toEqual([
    expect.stringMatching(/instance=db-9.*Site mars does not exist/s),
  ]);
});

describe('the end of an alert', () => {
  const ended = { status: 'resolved', endsAt: '2026-01-05T01:10:00Z' };

  test('is told to its ticket with the instant it ended', async () => {
    const { json } = await send([anAlert('f-end')]);
    world.given.length = 0;
    await send([anAlert('f-end', ended)]);
    expect(world.given).toMatchObject([
      {
        workflowId: `ticket/north/${json.items[0]?.no}`,
        envelope: { name: 'alert-ended', body: { endedAt: Date.parse('2026-01-05T01:10:00Z') } },
      },
    ]);
  });

  test('told twice has the same id, so that it is noted once', async () => {
    await send([anAlert('f-twice')]);
    world.given.length = 0;
    await send([anAlert('f-twice', ended)]);
    await send([anAlert('f-twice', ended)]);
    expect(new Set(world.given.map((g) => g.envelope.id)).size).toBe(1);
  });

  test('of an alert nobody knows is no fault', async () => {
    expect((await send([anAlert('f-never', ended)])).status).toBe(200);
    expect(world.given).toEqual([]);
  });

  test('that its ticket no longer takes does not keep the others out', async () => {
    await send([anAlert('f-gone')]);
    for (const row of await world.store.starts.lease(world.clock.now, 1_000, 500))
      await world.store.starts.done(row.id);
    world.flow.answer = async (given) => {
      if (given.envelope.name !== 'alert-ended') return stored(given);
      throw new DomainError('ticket.archived', coded({ message: 'over' }));
    };
    const { status } = await send([anAlert('f-gone', ended), anAlert('f-after-gone')]);
    expect(status).toBe(200);
    expect((await alertsOf()).map((t) => t.fingerprint)).toContain('f-after-gone');
  });

  test('while the workflow service is away is a 503, so that Alertmanager repeats it', async () => {
    await send([anAlert('f-away')]);
    world.flow.answer = async () => {
      throw new DomainError('flow.unavailable', coded({ message: 'away' }), { retryAfterS: 5 });
    };
    expect((await send([anAlert('f-away', ended)])).status).toBe(503);
  });
});

describe('faults name the alert, and the others are taken all the same', () => {
  test.each<[string, object, string]>([
    ['an unknown site', { labels: { ...labels, site: 'nowhere' } }, '/alerts/1/'],
    ['no site label', { labels: { alertname: 'x', module: 'inventory' } }, '/alerts/1/labels/site'],
    ['no start', { startsAt: 'yesterday' }, '/alerts/1/startsAt'],
  ])('%s', async (name, over, path) => {
    const [before, after] = [`f-before ${name}`, `f-after ${name}`];
    const { status, json } = await send([anAlert(before), anAlert(`f-bad ${name}`, over), anAlert(after)]);
    expect(status).toBe(422);
    expect(json.errors).toHaveLength(1);
    expect(json.errors[0]?.path).toMatch(new RegExp(`^${path}`));
    const known = (await alertsOf()).map((t) => t.fingerprint);
    expect(known).toEqual(expect.arrayContaining([before, after]));
    expect(known).not.toContain(`f-bad ${name}`);
  });

  test('another version of the webhook is refused whole', async () => {
    const reply = await world.as('agent', 'POST', '/v1/hooks/alertmanager', {
      body: { version: '3', alerts: [anAlert('f-v3')] },
    });
    expect(reply).toMatchObject({ status: 422, json: { errors: [{ path: '/version' }] } });
  });
});
