/** Creates or updates the draft of one file. */
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { localFaults } from '@perennial/cli-kit/files/read';
import { labelled } from '@perennial/cli-kit/output/format';
import type { ArticleSummary } from '@perennial/client/client';
import { type ArticleContent, imagesOf } from '@perennial/domain/desk/article/rules';
import { newArticle } from '@perennial/domain/desk/article/schema';
import { faultsOf } from '@perennial/domain/input/faults';
import { t } from './messages.ts';
import type { ArticleFile } from './read.ts';

type Target = {
  path: string;
  old: ArticleSummary | undefined;
  visibility?: ArticleContent['visibility'] | undefined;
};
type Saved = { outcome: 'created' | 'updated' | 'unchanged'; article: ArticleSummary };

export const saveArticle = async (
  cli: Cli,
  { stated, pictures }: ArticleFile,
  { path, old, visibility }: Target,
): Promise<Saved> => {
  const source = { path, hash: hash('sha256', JSON.stringify(stated)) };
  const article = old && (await cli.intake.get('/v1/articles/{no}', { no: old.no })).body;
  const { latest, published, rev = 0 } = article?.editorial ?? {};
  const before = (latest?.state === 'discarded' ? (published ?? latest) : latest)?.content;
  if (article?.source) {
    const isMoved = article.source.path !== path;
    const isEdited = article.source.isEdited && article.state !== 'withdrawn';
    const isSame = article.source.hash === source.hash;
    if (isSame && (isMoved || isEdited)) return { outcome: 'unchanged', article };
    if (isMoved) throw failure(t('article.sameTitle', { no: article.no, path: article.source.path }));
    if (isEdited) throw failure(t('article.editedSince'));
  }
  const language = /\p{sc=Han}/u.test(stated.title + stated.body) ? 'zh-CN' : 'en';
  const parsed = newArticle.safeParse({ language, ...before, ...(visibility && { visibility }), ...stated });
  if (!parsed.success) {
    const faults = await localFaults(cli, faultsOf(parsed.error));
    throw failure(...faults.map((fault) => labelled(fault.path.slice(1), fault.message)));
  }
  if (article && isDeepStrictEqual(parsed.data, before)) return { outcome: 'unchanged', article };

  const stored = imagesOf(before?.body ?? '');
  for (const [sha256, { name, bytes }] of pictures) {
    const file = { name, bytes, type: 'application/octet-stream' };
    if (!stored.includes(sha256)) await cli.intake.post('/v1/attachments', { query: { name }, file });
  }
  const body = { ...parsed.data, source };
  if (article) {
    const edited = await cli.intake.post('/v1/articles/{no}/edit', {
      no: article.no,
      body: { ...body, rev },
    });
    return { outcome: 'updated', article: edited.body };
  }
  const idempotencyKey = hash('sha256', JSON.stringify(body));
  return {
    outcome: 'created',
    article: (await cli.intake.post('/v1/articles', { body, idempotencyKey })).body,
  };
};
