/** Acme's contract year and problem, and their rows in the tenancy and reason tests. */
import { yearId } from '@perennial/domain/contracts/obligation/rules';
import { incidentOf, newProblem } from '../../../prevention/problem/rules/steps.ts';
import { stepYear } from '../actions/step.ts';

const aProblem = ({ store, scopeOf, clock }, title, incidents = [], more = {}) =>
  store.problems.create(scopeOf('lead'), {
    ...newProblem({ state: 'investigating', origin: 'manual', key: title, title }, incidents, clock.now),
    ...more,
  });

/** Returns their ids by route path. */
export const seed = async (world, word, ticket) => {
  const { store, scopeOf, clock } = world;
  const scope = scopeOf('lead');
  const id = yearId('acme-secret', await store.contracts.get(scope, 'acme-secret'));
  await stepYear({ store, now: () => clock.now, consoleUrl: '' }, { tenant: scope.tenant, id });
  const { record } = await store.tickets.get(scope, ticket);
  const { no } = await aProblem(world, word, [incidentOf(record)]);
  return { '/v1/contract-years/:id': id, '/v1/problems/:no': no, '/v1/tickets/:no': ticket };
};

const row = (route, bohai, other, body?) => ({
  route,
  path: ({ records }) =>
    route.split(' ')[1].replace(/^(.*\/):\w+/, (before, start) => start + records[before]),
  bohai,
  other,
  ...(body && { call: { body } }),
});

const reasoned = ['unlink', 'close', 'dismiss', 'reopen'];
const plain = ['edit', 'accept', 'link', 'note', 'cause', 'known-error', 'action', 'resolve'];

export const tenancyRows = [
  ...['contract-years/:id', 'problems/:no'].flatMap((one) => [
    row(`GET /v1/${one.split('/')[0]}`, [200], [200]),
    row(`GET /v1/${one}`, [404], [404]),
  ]),
  row('GET /v1/tickets/:no/problems', [404], [404]),
  row('POST /v1/problems', [403], [422], { title: 'ours', owner: 'nobody' }),
  ...[...reasoned, ...plain].map((step) => row(`POST /v1/problems/:no/${step}`, [403], [404], {})),
];

const incident = {
  no: 'T-1',
  customer: 'acme',
  contract: 'acme-2026',
  site: 'acme-shanghai',
  module: 'inventory',
};
const before = {
  unlink: { incidents: [{ ...incident, level: 'P1', title: 'Down', openedAt: 0, linkedAt: 0 }] },
  close: { state: 'resolved' },
  reopen: { state: 'closed' },
};

export const reasons = {
  'POST /v1/problems': { none: 'it only creates a record' },
  ...Object.fromEntries(
    plain.map((step) => [`POST /v1/problems/:no/${step}`, { none: 'it is the analysis itself' }]),
  ),
  ...Object.fromEntries(
    reasoned.map((step) => [
      `POST /v1/problems/:no/${step}`,
      {
        change: async ({ world }) => {
          const { no } = await aProblem(world, crypto.randomUUID(), [], before[step]);
          const fields = step === 'unlink' ? { ticket: 'T-1' } : {};
          return { path: `/v1/problems/${no}/${step}`, by: 'lead', fields, stream: `problem/${no}` };
        },
      },
    ]),
  ),
};
