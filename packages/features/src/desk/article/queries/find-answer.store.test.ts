/** Articles and questions are model-written and model-labelled. The ranking was tuned on all of these questions. */
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openStore } from '../../../open-store.ts';
import type { Store } from '../../../store.ts';
import { findAnswer } from './find-answer.ts';
import { customerOf, measureAnswers, rowsOf, vendorOf, writeArticle } from './testing/measure.ts';

const own = (file: string) => rowsOf(new URL(`testing/${file}`, import.meta.url));
const ofBench = (file: string) => rowsOf(new URL(`../../../../../../test/bench/${file}`, import.meta.url));
const paraphrased = ofBench('search/questions.tsv');
let store: Store;

const index = async () => {
  while (await store.search.index());
};

beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  const sets = { mixed: [...paraphrased, ...own('articles.tsv')], spoken: ofBench('chat/articles.tsv') };
  for (const [tenant, articles] of Object.entries(sets))
    for (const article of articles) await writeArticle(store, tenant, article);
  await index();
}, 120_000);
afterAll(() => store.close());

test.each([
  ['Chinese and English', 'mixed', own('questions.tsv'), 98, 38],
  ['colloquial', 'spoken', ofBench('chat/tuning.tsv'), 95, 16],
  ['paraphrased', 'mixed', paraphrased.map(([title, , question]) => [question, title]), 88, 1],
])(
  '%s questions are shown their article, and seldom quoted another',
  async (_, tenant, questions, shown, right) => {
    const measured = await measureAnswers(store, tenant, questions);
    expect(measured.shown).toBeGreaterThanOrEqual(shown);
    expect(measured.quotedRight).toBeGreaterThanOrEqual(right);
    expect(measured.quotedWrong).toBeLessThanOrEqual(2);
  },
);

test('the chat shows what search finds, in its order and with its passages', async () => {
  for (const q of ['密码忘了', '货想挪到另一个仓', '随货单打出来歪了']) {
    const hits = await store.search.query(customerOf('spoken'), { q, kind: 'article', limit: 3 });
    const shown = await findAnswer(store, customerOf('spoken'), q);
    expect(hits.length).toBeGreaterThan(0);
    expect(shown.map(({ no }) => no)).toEqual(hits.map(({ no }) => no));
    for (const [i, { excerpt, passage }] of shown.entries())
      if (!excerpt) expect(passage).toBe(hits[i].snippet);
  }
});

test('internal articles, drafts and withdrawn articles are never cited', async () => {
  const write = (options?: object) =>
    writeArticle(store, 'hidden', ['Zebra firmware upgrade', 'Upgrade the **Zebra** firmware.'], options);
  await write({ visibility: 'internal' });
  await write({ steps: ['submit'] });
  await write({ steps: ['submit', 'publish', 'withdraw'] });
  for (const scope of [customerOf('hidden'), vendorOf('hidden')])
    expect(await findAnswer(store, scope, 'Zebra firmware upgrade')).toEqual([]);
  await write();
  expect(await findAnswer(store, customerOf('hidden'), 'Zebra firmware upgrade')).toMatchObject([
    { excerpt: 'Upgrade the Zebra firmware.' },
  ]);
});

test('a ticket that an article has answered helps to find it, without showing or outliving its words', async () => {
  const tenant = 'learning';
  const article = await writeArticle(store, tenant, ['电子秤串口设置', '在设备管理中选择端口和波特率。']);
  const agent = { id: 'li', kind: 'person', role: 'agent' };
  const found = async (question) => {
    await index();
    return findAnswer(store, customerOf(tenant), question);
  };
  const open = async (number, title) => {
    const ticket = aTicket({ tenant, number });
    const record = {
      ...ticket.record,
      title,
      description: '欧阳菲 13912345678',
      requester: { name: '欧阳菲' },
    };
    const workflowId = `ticket/${tenant}/${record.no}`;
    await store.tickets.open(vendorOf(tenant), {
      record,
      event: ticket.event,
      start: { workflowId, input: {} },
    });
    let seq = 1;
    return (text, { actor = agent, visibility = 'public', ...changes } = {}) => {
      seq += 1;
      const event = {
        seq,
        kind: 'update-posted',
        visibility,
        data: { text },
        at: 1,
        notedAt: 1,
        actor,
        changes: [],
      };
      const next = { ...record, ...changes, rev: seq, seq };
      return store.tickets.flush({ workflowId, runId: 'run', archive: false, record: next, events: [event] });
    };
  };
  const reply = await open(1_001, '地磅读数传不进电脑');
  await reply(`是 ${article} 吗`, { actor: { id: 'chen', kind: 'customer' } });
  await reply(`可能是 ${article}`, { visibility: 'internal' });
  expect(await found('地磅')).toEqual([]);

  await reply(`请参考 https://desk.example/knowledge/${article}`);
  const shown = [{ no: article, title: '电子秤串口设置', passage: '在设备管理中选择端口和波特率。' }];
  expect(await found('地磅')).toEqual(shown);
  expect([await found('欧阳菲'), await found('13912345678')]).toEqual([[], []]);
  await reply('好的', { title: '称重读数传不进电脑' });
  expect([await found('地磅'), await found('称重')]).toEqual([[], shown]);

  await open(1_002, '台秤没反应');
  await store.articles.vote(customerOf(tenant), article, 'T-1002');
  expect(await found('台秤')).toEqual([]);
  await store.articles.vote(vendorOf(tenant), article, 'T-1002');
  expect(await found('台秤')).toEqual(shown);
});
