/** Whatever changes or deletes something is told why, and the trail keeps it. */

import type { ReadEvent } from '@perennial/domain/platform/audit/rules';
import { noReason, ownRecordRoutes } from '@perennial/domain/platform/reason/optional';
import type { Change, Row } from '@perennial/features/testing/reasons/row';
import { reasonTable } from '@perennial/features/testing/reasons/table';
import { openReasons, type ReasonsWorld } from '@perennial/features/testing/reasons/world';
import { declaredIn } from '@perennial/service-kit/may-declare';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';

let reasons: ReasonsWorld;
beforeAll(async () => {
  reasons = await openReasons();
});
afterAll(() => reasons.close());

const changing = (): string[] =>
  declaredIn(reasons.world.app)
    .filter(({ method }) => method !== 'GET')
    .map(({ method, path }) => `${method} ${path}`);

/** Routes nobody has thought about, and thoughts about routes that are gone. */
const forgotten = (routes: string[], table: Record<string, Row>): string[] => [
  ...routes.filter((route) => !Object.hasOwn(table, route)),
  ...Object.keys(table).filter((route) => !routes.includes(route)),
];

test('every route that is no GET stands in the table', () => {
  expect(forgotten(changing(), reasonTable)).toEqual([]);
});

test('a new route that is not in the table is noticed, and so is one that is gone', () => {
  const routes = changing();
  expect(forgotten([...routes, 'PATCH /v1/new/:id'], reasonTable)).toEqual(['PATCH /v1/new/:id']);
  expect(forgotten(routes.slice(1), reasonTable)).toEqual(routes.slice(0, 1));
});

test('nothing is deleted, put or patched without the table asking why', () => {
  const free = Object.entries(reasonTable).filter(([route, row]) => !/^POST/.test(route) && 'none' in row);
  expect(free).toEqual([]);
});

const send = (method: string, { path, by, fields, file }: Change, reason: string | undefined) => {
  const why = reason === undefined ? {} : { reason };
  return reasons.world.as(typeof by === 'string' ? by : undefined, method, path, {
    ...(fields ? { body: { ...fields, ...why } } : file),
    headers: {
      ...(typeof by === 'string' ? {} : { authorization: `Bearer ${by.secret}` }),
      ...(fields || reason === undefined ? {} : { 'x-reason': encodeURIComponent(reason) }),
    },
  });
};

const told = Object.entries(reasonTable).flatMap(([route, row]) =>
  'change' in row ? [{ route, ...row }] : [],
);

type Described = {
  parameters?: { name: string; in: string }[];
  requestBody?: { content: Record<string, { schema: { properties?: object } }> };
};

let described: ReturnType<typeof reasons.world.as> | undefined;

test.each(told)('$route documents where its reason goes', async ({ route, change }) => {
  described ??= reasons.world.as(undefined, 'GET', '/openapi.json');
  const { json } = await described;
  const [method = '', path = ''] = route.split(' ');
  const { fields } = await change(reasons);
  const at = json.paths[path.replaceAll(/:(\w+)/g, '{$1}')]?.[method.toLowerCase()] as Described;
  const inBody = at.requestBody?.content['application/json']?.schema.properties ?? {};
  const inHeader = at.parameters?.some((p) => p.in === 'header' && p.name === 'X-Reason') ?? false;
  expect(fields ? 'reason' in inBody : inHeader).toBe(true);
});

const whyOf = ({ reason }: ReadEvent): string | undefined => reason ?? undefined;
const trail = async (stream: string) =>
  (await reasons.world.store.audit.stream(reasons.lead, stream, { limit: 99 })).items;

test.each(told)(
  '$route is refused without a reason, and with one it is on record',
  async ({ route, change }) => {
    // Codes count once: every signature has its own.
    reasons.world.clock.now += 60_000;
    const [method = ''] = route.split(' ');
    const given = await change(reasons);
    const before = typeof given.stream === 'string' ? await trail(given.stream) : [];
    for (const none of [undefined, '  ']) {
      const refused = await send(method, given, none);
      expect(refused).toMatchObject({
        status: 422,
        json: {
          code: 'request.invalid',
          errors: [{ path: '/reason', code: 'required', message: expect.stringMatching(/Give a reason/) }],
        },
      });
      expect(refused.json.errors).toHaveLength(1);
    }
    if (typeof given.stream === 'string') expect(await trail(given.stream)).toEqual(before);
    const reason = `原因 of ${route}`;
    const { status, json } = await send(method, given, reason);
    expect([200, 201, 202, 204]).toContain(status);
    const events = await trail(
      typeof given.stream === 'string' ? given.stream : given.stream(json.id, json.approval),
    );
    expect(events.slice(before.length).map(whyOf)).toContain(reason);
  },
);

test('a vendor can make the reason optional for its own records, and for nothing else', async () => {
  const { world, lead } = reasons;
  await world.store.identity.vendors.changeSettings(lead, { optionalReasons: true, reason: 'test' });
  onTestFinished(() =>
    world.store.identity.vendors.changeSettings(lead, { optionalReasons: false, reason: 'test' }),
  );
  for (const route of ownRecordRoutes) {
    const given = await reasonTable[route].change(reasons);
    const { status, json } = await send(route.split(' ')[0], given, undefined);
    expect.soft(status, `${route} ${json?.detail}`).toBeLessThan(300);
    if (typeof given.stream === 'string')
      expect((await trail(given.stream)).map(whyOf)).not.toContain(noReason);
  }
  for (const route of [
    'POST /v1/people/:id/roles',
    'POST /v1/people/:id/erase',
    'POST /v1/calendars',
    'DELETE /v1/registers/:name/:id',
    'PUT /v1/registers/:name',
  ])
    expect(
      (await send(route.split(' ')[0], await reasonTable[route].change(reasons), undefined)).status,
    ).toBe(422);
});
