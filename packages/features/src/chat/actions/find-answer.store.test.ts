/** The figures in docs/develop/tested.md. Articles and questions are model-written and model-labelled. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { takeArticleStep } from '@perennial/domain/article/steps';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openStore } from '../../open-store.ts';
import type { Store } from '../../store.ts';
import { findAnswer } from './find-answer.ts';

const rowsOf = (file: string): string[][] =>
  readFileSync(join(import.meta.dirname, file), 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t'));

const chinese = rowsOf('../../../../../test/bench/search/questions.tsv');
const vendor: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
const customer: Scope = {
  ...vendor,
  customer: 'acme',
  actor: { id: 'chen', kind: 'customer', role: 'customer' },
};
let store: Store;

const write = async (title: string, body: string, visibility = 'public', steps = ['submit', 'publish']) => {
  const content = { title, body, visibility, language: 'en', modules: [], roles: [] };
  const { no } = await store.articles.create(vendor, { content });
  await store.articles.update(vendor, no, (old) =>
    steps.reduce(
      ({ article }, step) => ({ ...takeArticleStep(article, step, { by: step, at: 1 }), action: step }),
      { article: old },
    ),
  );
};

beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  await Promise.all(
    [...chinese, ...rowsOf('testing/articles.tsv')].map(([title, body]) => write(title, body)),
  );
  while (await store.search.index());
});
afterAll(() => store.close());

const measure = async (questions: string[][]) => {
  const counts = { right: 0, wrong: 0, offered: 0, missed: 0, declined: 0, guessed: 0 };
  for (const [question, article] of questions) {
    const found = await findAnswer(store, customer, question);
    const first = found.find(({ excerpt }) => excerpt !== undefined);
    if (article === '-') counts[first ? 'guessed' : 'declined'] += 1;
    else if (!first && found.some(({ title }) => title === article)) counts.offered += 1;
    else counts[first ? (first.title === article ? 'right' : 'wrong') : 'missed'] += 1;
  }
  return counts;
};

const questionsOf = (set: string, isChinese: boolean): string[][] =>
  rowsOf('testing/questions.tsv')
    .filter(([its, question]) => its === set && /\p{sc=Han}/u.test(question) === isChinese)
    .map((row) => row.slice(1));

test.each([
  ['Chinese', true, 21, 8],
  ['English', false, 21, 6],
])(
  'most %s questions that were not used for tuning get the right article, or none if there is none',
  async (_, isChinese, right, offered) => {
    const counts = await measure(questionsOf('held-out', isChinese));
    expect(counts).toEqual({
      right,
      wrong: 0,
      offered,
      missed: 30 - right - offered,
      declined: 20,
      guessed: 0,
    });
  },
);

test('a question in entirely other words gets no answer rather than a wrong one', async () => {
  const counts = await measure(chinese.map(([title, , question]) => [question, title]));
  expect(counts).toMatchObject({ right: 2, offered: 3, wrong: 0 });
});

test('internal articles, drafts and withdrawn articles are never cited', async () => {
  await write('Zebra firmware upgrade', 'Upgrade the Zebra firmware.', 'internal');
  await write('Zebra firmware upgrade', 'Upgrade the Zebra firmware.', 'public', ['submit']);
  await write('Zebra firmware upgrade', 'Upgrade the Zebra firmware.', 'public', [
    'submit',
    'publish',
    'withdraw',
  ]);
  for (const scope of [customer, vendor])
    expect(await findAnswer(store, scope, 'Zebra firmware upgrade')).toEqual([]);
  await write('Zebra firmware upgrade', 'Upgrade the **Zebra** firmware.');
  expect(await findAnswer(store, customer, 'Zebra firmware upgrade')).toMatchObject([
    { excerpt: 'Upgrade the Zebra firmware.' },
  ]);
});
