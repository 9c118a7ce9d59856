/** Every route that edits a record takes If-Match, and refuses a stale one. */
import { reasonTable } from '@perennial/features/testing/reasons/table';
import { openReasons } from '@perennial/features/testing/reasons/world';
import { afterAll, expect, test } from 'vitest';

const reasons = await openReasons();
const { world } = reasons;
afterAll(() => reasons.close());

/** The last path segments of POST routes that add a record or an entry. */
const additions = `
  actions advisories agents annual-reviews approvals artefacts article-checks articles assessments
  attachments audit-grants backups changes check-sets corrections courses customers customizations dashboard-reports
  dashboards decisions diagnoses documents drills evidence health-checks improvements interface-changes junit keys
  maintenance major-incidents manual-drills messages migration-uploads migrations monitors overrides payments problems
  loss outside-work renewal
  regulations remote-sessions request-types roles samples saved-replies saved-views security-incidents
  security-reviews surveys swaps ticket-rules tickets training-sessions updates upgrades visits
  account-items held-trainings papers people reply-drafts`;

/** The same for previews, and for commands that the record's state allows or refuses. None writes back a form. */
const commands = `
  abort accept accept-risk acknowledge actions add-issue adopt agree alertmanager announce answer apply apply-reply
  approve assess assign attach-clock authorisation begin-execution break-glass bulk cancel cc challenge
  check check-in check-out checklist choose close confirm confirm-outage consent cutover deactivate decline
  delegate delete destroy discard dismiss dispute done draft draft-target edited effect email end erase
  correct refile postpone allocate price
  execute extend-window feed finish-hypercare fix handover hold import introspect invite keep link log
  log-work major-incident mark-read measure merge oversight pause preview priority propose-again propose-fix
  prove publish quarterly query reactivate read recall record-consent record-customer-message release remove
  reopen repeat replay request reset respond restored resume retry return retype reverse review revoke
  rollback rotate rotate-secret sample send sign sign-on-site skip snooze solved start statement stop-clock
  submit tag test throttle ticket token training triage try unlink verify waive watch what-if withdraw
  request-sign-off reload release-writers workaround confirm-debt end-dispute rate resend false-alarm`;

const exempt = [
  // Revocations, of records that cannot be edited.
  'DELETE /v1/audit-grants/:id',
  'DELETE /v1/keys/:id',
  'DELETE /v1/senders/:id',
  'DELETE /v1/sessions/:id',
];

const { paths } = (await world.as(undefined, 'GET', '/openapi.json')).json;
const writes = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods)
    .filter(([method]) => method !== 'get' && path.startsWith('/v1/'))
    .map(([method, { parameters = [] }]) => ({
      route: `${method.toUpperCase()} ${path.replaceAll(/\{(\w+)\}/g, ':$1')}`,
      record: parameters.find(({ name }) => name === 'If-Match')?.description.split('`')[1],
    })),
);

const notEdits = new Set(`${additions} ${commands}`.trim().split(/\s+/));
const uncovered = (routes: { route: string; record?: string }[]): string[] =>
  routes
    .filter(({ route, record }) => !record && !exempt.includes(route))
    .map(({ route }) => route)
    .filter((route) => !route.startsWith('POST') || !notEdits.has(route.split('/').at(-1)));

test('every route that writes names its `record`, or is listed above as no edit', () => {
  expect(uncovered(writes)).toEqual([]);
});

test.each([
  'PUT /v1/tickets',
  'PATCH /v1/new/:id',
  'POST /v1/new/:id',
  'POST /v1/new/:id/edit',
  'POST /v1/new',
])('%s without a record is noticed', (route) => expect(uncovered([{ route }])).toEqual([route]));

const sampled = writes.flatMap(({ route, record }) => {
  const row = reasonTable[route];
  return record && 'change' in row ? [{ route, change: row.change }] : [];
});

test.each(sampled)('$route refuses a stale ETag and takes the current one', async ({ route, change }) => {
  const { path, by, fields, file, stream } = await change(reasons);
  const call = (method: string, url: string, headers = {}, content = {}) =>
    world.as(typeof by === 'string' ? by : undefined, method, url, {
      ...content,
      headers: { ...headers, ...(by.secret && { authorization: `Bearer ${by.secret}` }) },
    });
  const current = async () => (await call('GET', `/v1/etag?record=${encodeURIComponent(stream)}`)).json.etag;
  const send = (etag: string) =>
    call(
      route.split(' ')[0],
      path,
      { 'if-match': etag, 'x-reason': 'test' },
      fields ? { body: { ...fields, reason: 'test' } } : file,
    );
  const before = await current();
  expect(await send('"stale"')).toMatchObject({ status: 409, json: { code: 'revision.conflict' } });
  expect(await current()).toBe(before);
  const { status, headers, text } = await send(before);
  expect(status, text).toBeLessThan(300);
  expect(await current()).not.toBe(before);
  // Only the check in the transaction sets this header. Plans are written by their workflows.
  if (!/edit-plan|replan/.test(route)) expect(headers.get('etag')).toBe(await current());
});

const putCustomer = (id: string, name: string, etag?: string) =>
  world.as('lead', 'PUT', '/v1/registers/customers', {
    body: { rows: [{ id, name }], reason: 'test' },
    headers: etag === undefined ? {} : { 'if-match': etag },
  });
const getCustomer = (id: string) => world.as('lead', 'GET', `/v1/registers/customers/${id}`);

test('of eight concurrent edits of one version, exactly one is stored', async () => {
  await putCustomer('race', 'first');
  const etag = (await getCustomer('race')).headers.get('etag');
  const replies = await Promise.all([...'01234567'].map((name) => putCustomer('race', name, etag)));
  const statuses = replies.map(({ status }) => status);
  expect(statuses.toSorted()).toEqual([200, ...Array(7).fill(409)]);
  expect((await getCustomer('race')).json.name).toBe(String(statuses.indexOf(200)));
});

test('"0" only creates, * only replaces, and lists and weak ETags match', async () => {
  expect((await putCustomer('forms', 'a', '*')).status).toBe(409);
  expect((await putCustomer('forms', 'a', '"0"')).status).toBe(200);
  expect((await putCustomer('forms', 'b', '"0"')).json.detail).toMatch(/already exists/);
  expect((await putCustomer('forms', 'b', '')).status).toBe(409);
  const { headers } = await putCustomer('forms', 'b', '*');
  expect((await putCustomer('forms', 'c', `"other", W/${headers.get('etag')}`)).status).toBe(200);
});

test.each(['gzip', 'br', 'zstd'])('an ETag matches after a proxy has appended -%s', async (encoding) => {
  const id = `proxied-${encoding}`;
  const etag = (await putCustomer(id, 'a', '"0"')).headers.get('etag').replace(/"$/, `-${encoding}"`);
  expect((await putCustomer(id, 'b', etag)).status).toBe(200);
  expect((await putCustomer(id, 'c', etag)).status).toBe(409);
});

test('a missing record is a 404, whatever If-Match says', async () => {
  const call = { body: { title: 'x', reason: 'x' }, headers: { 'if-match': '"stale"' } };
  expect((await world.as('lead', 'POST', '/v1/problems/PB-999/edit', call)).status).toBe(404);
});
