/** The chat's answers to questions that were kept aside while the ranking was tuned. All are model-written and model-labelled. */
import { judgeChat } from '@perennial/domain/desk/inbound/urgency/judge';
import {
  measureAnswers,
  rowsOf,
  writeArticle,
} from '@perennial/features/desk/article/queries/testing/measure';
import { openStore } from '@perennial/features/open-store';
import { percentileOf, resultOf } from '@perennial/testkit/bench/statistics';
import { startStack } from '@perennial/testkit/stack/start';
import type { Measured, Say } from '../part.ts';

const rows = (file: string): string[][] => rowsOf(new URL(file, import.meta.url));

const interrupts = ([question = '']: string[]): boolean => ['outage', 'unsure'].includes(judgeChat(question));

export const chat = async (_: number, say: Say): Promise<Measured> => {
  await using closing = new AsyncDisposableStack();
  const stack = closing.adopt(await startStack({ services: [], mail: false }), (one) => one.stop());
  const store = closing.adopt(openStore({ uri: stack.ready.mongodb }), (one) => one.close());
  await store.ensureIndexes();
  for (const article of rows('articles.tsv')) await writeArticle(store, 'bench', article);
  while (await store.search.index());
  const questions = rows('held-out.tsv');
  say(`${questions.length} held-out questions, model-written and model-labelled`);
  const { shown, quotedRight, quotedWrong, ms } = await measureAnswers(store, 'bench', questions);
  const results = [
    resultOf('right_article_shown', [shown], '%', { op: '>=', target: 90 }),
    resultOf('wrong_article_quoted', [quotedWrong], '%', { op: '<=', target: 4 }),
    resultOf('right_article_quoted', [quotedRight], '%'),
    resultOf('taken_for_outage', [(100 * questions.filter(interrupts).length) / questions.length], '%'),
    percentileOf('answer_p95_ms', [ms], 95, 'ms'),
  ];
  return { results, failed: [] };
};
