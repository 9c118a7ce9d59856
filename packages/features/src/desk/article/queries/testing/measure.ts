/** Measures the chat's answers on a set of articles and labelled questions. */
import { readFileSync } from 'node:fs';
import type { ArticleContent } from '@perennial/domain/desk/article/rules';
import { takeArticleStep } from '@perennial/domain/desk/article/steps';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../../store.ts';
import { findAnswer } from '../find-answer.ts';

export const rowsOf = (file: URL): string[][] =>
  readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t'));

export const vendorOf = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'test' });
export const customerOf = (tenant: string): Scope => ({
  ...vendorOf(tenant),
  customer: 'acme',
  actor: { id: 'chen', kind: 'customer', role: 'customer' },
});

type Options = { visibility?: ArticleContent['visibility']; steps?: Parameters<typeof takeArticleStep>[1][] };

export const writeArticle = async (
  store: Store,
  tenant: string,
  [title = '', body = '']: string[],
  { visibility = 'public', steps = ['submit', 'publish'] }: Options = {},
): Promise<string> => {
  const content: ArticleContent = { title, body, visibility, language: 'zh-CN', modules: [], roles: [] };
  const { no } = await store.articles.create(vendorOf(tenant), { content });
  for (const step of steps)
    await store.articles.update(vendorOf(tenant), no, (old) => ({
      ...takeArticleStep(old, step, { by: step, at: 1 }),
      action: step,
    }));
  return no;
};

/** Each question comes with its article's title, or `-`. `shown` is a percentage of those with one, the quotes of all. */
export const measureAnswers = async (store: Store, tenant: string, questions: string[][]) => {
  const counts = { answerable: 0, shown: 0, right: 0, wrong: 0 };
  const ms: number[] = [];
  for (const [question = '', article] of questions) {
    const began = performance.now();
    const found = await findAnswer(store, customerOf(tenant), question);
    ms.push(performance.now() - began);
    if (article !== '-') counts.answerable += 1;
    if (found.some(({ title }) => title === article)) counts.shown += 1;
    if (found[0]?.excerpt !== undefined) counts[found[0].title === article ? 'right' : 'wrong'] += 1;
  }
  return {
    shown: (100 * counts.shown) / counts.answerable,
    quotedRight: (100 * counts.right) / questions.length,
    quotedWrong: (100 * counts.wrong) / questions.length,
    ms,
  };
};
