/** An internal article, and the rows of the knowledge base in the tenancy and reason tests. */
import { takeArticleStep } from '@perennial/domain/desk/article/steps';

export const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64',
);

/** Written by the agent, and taken through the steps by the lead. */
export const seedArticle = async ({ store, scopeOf, clock }, word, steps = ['submit', 'publish']) => {
  const { sha256 } = await store.attachments.put(scopeOf('agent'), { bytes: png, type: 'image/png' });
  const body = `${word} ![](attachment:${sha256})`;
  const content = { title: word, body, language: 'en', visibility: 'internal', modules: [], roles: [] };
  let article = await store.articles.create(scopeOf('agent'), { content });
  for (const step of steps)
    article = await store.articles.update(scopeOf('lead'), article.no, (old) => ({
      ...takeArticleStep(old, step, { by: 'lead', at: clock.now }),
      action: step,
    }));
  return { ...article, image: sha256 };
};

const one = (method, rest, bohai) => ({
  route: `${method} /v1/articles/:no${rest}`,
  path: ({ article }) => `/v1/articles/${article.no}${rest.replace(':sha256', article.image)}`,
  ...(method === 'POST' && { call: { body: {} } }),
  bohai: [bohai],
  other: [404],
});
const ofTicket = (rest, bohai) => ({
  route: `GET /v1/tickets/:no/${rest}`,
  path: ({ no }) => `/v1/tickets/${no}/${rest}`,
  bohai: [bohai],
  other: [404],
});

export const tenancyRows = [
  { route: 'GET /v1/articles', path: () => '/v1/articles', bohai: [200], other: [200] },
  {
    route: 'GET /v1/article-suggestions',
    path: () => '/v1/article-suggestions?q=only+for+acme',
    bohai: [200],
    other: [200],
  },
  { route: 'GET /v1/search-misses', path: () => '/v1/search-misses', bohai: [403], other: [200] },
  { route: 'POST /v1/articles', path: () => '/v1/articles', call: { body: {} }, bohai: [403], other: [422] },
  {
    route: 'POST /v1/article-checks',
    path: () => '/v1/article-checks',
    call: { body: { text: 'mine' } },
    bohai: [403],
    other: [200],
  },
  one('GET', '', 404),
  one('GET', '/images/:sha256', 404),
  one('GET', '/revisions', 403),
  one('POST', '/solved', 404),
  ...['edit', 'submit', 'publish', 'return', 'discard', 'withdraw', 'confirm'].map((step) =>
    one('POST', `/${step}`, 403),
  ),
  ofTicket('similar', 404),
  ofTicket('article-draft', 403),
];

const after = (steps, step) => ({
  change: async ({ world }) => {
    const { no, rev } = await seedArticle(world, 'text', steps);
    return { path: `/v1/articles/${no}/${step}`, by: 'lead', fields: { rev }, stream: `article/${no}` };
  },
});

export const reasons = {
  'POST /v1/articles': { none: 'it only creates a draft' },
  'POST /v1/article-checks': { none: 'it stores nothing' },
  'POST /v1/articles/:no/edit': { none: 'it changes only a draft' },
  'POST /v1/articles/:no/solved': { none: 'a reader’s vote' },
  ...Object.fromEntries(
    ['submit', 'publish', 'discard', 'confirm'].map((step) => [
      `POST /v1/articles/:no/${step}`,
      { none: 'a step of the review' },
    ]),
  ),
  'POST /v1/articles/:no/return': after(['submit'], 'return'),
  'POST /v1/articles/:no/withdraw': after(['submit', 'publish'], 'withdraw'),
};
