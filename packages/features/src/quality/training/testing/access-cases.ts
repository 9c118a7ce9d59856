/** A document, a course, a session and a survey of Acme's, and the rows of their routes in the tenancy and reason tests. */
import { freshName } from '@perennial/testkit/stack/fresh';

const audience = { staff: false, customers: ['acme'], roles: [], people: [] };

const aDocument = ({ store, scopeOf, clock }, title, sha256, ...revisions) =>
  store.documents.create(scopeOf('lead'), {
    type: 'manual',
    owner: 'li.wei',
    audience,
    dueDays: 14,
    reviewMonths: 12,
    keepYears: 2,
    rounds: 0,
    recalls: 0,
    reviews: [],
    request: freshName('request'),
    openedAt: clock.now,
    revisions: revisions.map((fields, i) => ({
      number: i + 1,
      edited: { by: 'li.wei', at: 0 },
      authors: ['li.wei'],
      ...fields,
      content: {
        title,
        sha256,
        language: 'en',
        summary: '',
        causes: [],
        retraining: true,
        file: { name: 'manual.txt', type: 'text/plain', bytes: 1 },
      },
    })),
  });

const effective = { state: 'published', effectiveAt: 1 };

const aCourse = ({ store, scopeOf }, id, title) =>
  store.courses.create(scopeOf('lead'), {
    id,
    title,
    owner: 'li.wei',
    audience,
    passMark: 80,
    validMonths: 12,
    minutes: 60,
    dueDays: 30,
    openedAt: 0,
    versions: [{ number: 1, by: 'li.wei', at: 0, documents: [], retraining: false, causes: [] }],
  });

const aSession = ({ store, scopeOf, clock }, title) =>
  store.trainingSessions.create(scopeOf('lead'), {
    customer: 'acme',
    course: 'acme-course',
    title,
    state: 'planned',
    startsAt: clock.now,
    minutes: 60,
    method: 'online',
    trainer: 'zhao.min',
    attendees: [{ person: 'li.wei' }],
    sequence: 0,
    request: freshName('request'),
    openedAt: clock.now,
  });

/** Returns what stands for the parameter of each path. */
export const seed = async (world, word) => {
  const [{ store, clock }, scope] = [world, world.scopeOf('lead')];
  const { sha256 } = await store.attachments.put(scope, {
    bytes: Buffer.from(`${word}!`),
    type: 'text/plain',
  });
  const { no } = await aDocument(world, word, sha256, effective);
  const trainee = { id: 'acme.trainee', name: word, customer: 'acme', roles: [], groups: [], contacts: {} };
  await store.registers.put(scope, 'people', [{ ...trainee, locale: 'en', timeZone: 'UTC' }], undefined);
  const dates = { date: clock.now, expiresAt: clock.now + 86_400_000 };
  const record = await store.identity.training.add(scope, {
    person: trainee.id,
    course: 'acme-course',
    version: '1',
    ...dates,
  });
  const survey = await store.surveys.create(scope, {
    customer: 'acme',
    contract: 'acme-secret',
    kind: 'periodic',
    lowScore: 2,
    owner: 'li.wei',
    openedAt: clock.now,
    closesAt: dates.expiresAt,
    invitations: [{ person: 'li.wei', links: [] }],
  });
  const held = await store.heldTrainings.create(scope, {
    customer: 'acme',
    title: word,
    heldOn: '2026-01-02',
    countsAt: clock.now,
    attendees: [{ name: word }],
    state: 'held',
    by: { id: 'li.wei', name: 'Li Wei' },
    openedAt: clock.now,
  });
  return {
    '/v1/documents/:no': no,
    '/v1/held-trainings/:no': held.no,
    [`/v1/documents/${no}/revisions/:number`]: '1',
    '/v1/courses/:id': (await aCourse(world, 'acme-course', word)).id,
    '/v1/training-sessions/:no': (await aSession(world, word)).no,
    '/v1/training/:id': record.id,
    '/v1/surveys/:no': survey.no,
    '/v1/survey-plans/:id': 'acme-secret',
  };
};

const row = (route, bohai, other, query = '') => ({
  route,
  bohai: [bohai],
  other: [other],
  ...(!route.startsWith('GET') && { call: { body: {} } }),
  path: ({ records }) =>
    route
      .split(' ')[1]
      .replace(/^\/v1\/[\w-]+\/:\w+/, (one) => one.replace(/:\w+/, records[one]))
      .replace(':number', '1') + query,
});

const steps = ['draft', 'submit', 'recall', 'discard', 'settings', 'review', 'withdraw', 'destroy'];

export const surveyLinkRoutes = ['GET', 'POST'].map((method) => `${method} /hooks/survey/:tenant/:no/:token`);

export const tenancyRows = [
  ...['documents', 'courses', 'training-sessions', 'competence', 'surveys'].map((path) =>
    row(`GET /v1/${path}`, 200, 200),
  ),
  ...['documents', 'courses', 'training-sessions', 'surveys'].map((path) =>
    row(`POST /v1/${path}`, 403, 422),
  ),
  ...['', '/revisions/:number', '/revisions/:number/file'].map((path) =>
    row(`GET /v1/documents/:no${path}`, 404, 404),
  ),
  ...steps.map((step) => row(`POST /v1/documents/:no/${step}`, 403, 404)),
  row('POST /v1/documents/:no/read', 404, 404),
  row('GET /v1/courses/:id', 404, 404),
  row('POST /v1/courses/:id', 403, 404),
  row('GET /v1/training-sessions/:no', 404, 404),
  ...['', '/cancel', '/results', '/results/import'].map((path) =>
    row(`POST /v1/training-sessions/:no${path}`, 403, 404),
  ),
  ...['training-sessions', 'held-trainings'].flatMap((path) => [
    row(`GET /v1/${path}/:no/price`, 404, 404),
    row(`POST /v1/${path}/:no/price`, 403, 404),
  ]),
  row('GET /v1/held-trainings', 403, 200),
  row('POST /v1/held-trainings', 403, 422),
  row('GET /v1/held-trainings/:no', 403, 404),
  row('POST /v1/held-trainings/:no/cancel', 403, 404),
  row('POST /v1/training/:id/effect', 403, 404),
  row('POST /v1/training/:id/confirm', 404, 404),
  row('GET /v1/surveys/:no', 404, 404),
  row('POST /v1/surveys/:no/answer', 404, 403),
  row('GET /v1/satisfaction', 403, 404, '?contract=acme-secret'),
  row('GET /v1/survey-plans', 403, 200),
  row('PUT /v1/survey-plans/:id', 403, 404),
];

const documentStep = (step, fields, ...revisions) => ({
  change: async ({ world }) => {
    const { no } = await aDocument(world, 'Manual', 'a'.repeat(64), ...revisions);
    return { path: `/v1/documents/${no}/${step}`, by: 'lead', fields, stream: `document/${no}` };
  },
});

const sessionStep = (path, fields) => ({
  change: async ({ world }) => {
    const { no } = await aSession(world, 'Session');
    return {
      path: `/v1/training-sessions/${no}${path}`,
      by: 'lead',
      fields,
      stream: `training-session/${no}`,
    };
  },
});

const makes = { none: 'it only creates a record' };
const adds = { none: 'it only adds evidence, which cannot be changed' };

export const reasons = {
  ...Object.fromEntries(
    ['documents', 'courses', 'training-sessions', 'surveys'].map((path) => [`POST /v1/${path}`, makes]),
  ),
  'POST /v1/held-trainings': makes,
  'POST /v1/held-trainings/:no/cancel': { none: 'the vendor’s own record of work done' },
  'POST /v1/documents/:no/draft': { none: 'a draft binds nobody, and a new revision needs a summary' },
  'POST /v1/documents/:no/submit': { none: 'it takes effect by two signatures' },
  'POST /v1/documents/:no/recall': documentStep('recall', {}, { state: 'in-review' }),
  'POST /v1/documents/:no/discard': documentStep('discard', {}, { state: 'draft' }),
  'POST /v1/documents/:no/settings': documentStep('settings', { dueDays: 7 }, effective),
  'POST /v1/documents/:no/review': documentStep('review', {}, effective),
  'POST /v1/documents/:no/withdraw': documentStep('withdraw', {}, effective),
  'POST /v1/documents/:no/destroy': documentStep(
    'destroy',
    { revision: 1 },
    { state: 'withdrawn', keepUntil: '2020-01-01' },
  ),
  'POST /v1/documents/:no/read': adds,
  'POST /v1/courses/:id': {
    change: async ({ world }) => {
      const { id } = await aCourse(world, freshName('course'), 'Course');
      return { path: `/v1/courses/${id}`, by: 'lead', fields: { passMark: 60 }, stream: `course/${id}` };
    },
  },
  'POST /v1/training-sessions/:no': sessionStep('', { minutes: 90 }),
  'POST /v1/training-sessions/:no/cancel': sessionStep('/cancel', {}),
  'POST /v1/training-sessions/:no/results': adds,
  'POST /v1/training-sessions/:no/results/import': adds,
  'POST /v1/training/:id/effect': adds,
  'POST /v1/training/:id/confirm': adds,
  'POST /v1/surveys/:no/answer': adds,
  'POST /hooks/survey/:tenant/:no/:token': adds,
  'PUT /v1/survey-plans/:id': {
    change: async ({ world }) => {
      const path = '/v1/survey-plans/acme-2026';
      await world.as('lead', 'PUT', path, { body: { owner: 'li.wei', openDays: 14, reason: 'agreed' } });
      return { path, by: 'lead', fields: { openDays: 21 }, stream: 'survey-plan/acme-2026' };
    },
  },
};
