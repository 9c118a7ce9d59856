/** Imports a folder of Markdown and Word files as drafts. An article remembers its file as `SOURCE/PATH`. */
import { basename, resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { causeOf, usage } from '@perennial/cli-kit/failure';
import type { ArticleContent } from '@perennial/domain/desk/article/rules';
import { progressBar } from '../ticket-import/progress.ts';
import { listFiles } from './folder.ts';
import { importedArticles } from './imported.ts';
import { t } from './messages.ts';
import { readArticle } from './read.ts';
import { failed, printResults, type Result } from './results.ts';
import { saveArticle } from './save.ts';

type Options = {
  visibility?: ArticleContent['visibility'];
  submit?: true;
  source?: string;
  encoding?: string;
};

const documentName = /\.(md|markdown|docx?|wps)$/i;
const pictureName = /\.(png|jpe?g|gif|webp|bmp|svg|[ew]mf|tiff?)$/i;

/** A draft that somebody has edited, or that a reviewer has returned and nobody has corrected, is not ready. */
const submit = async (cli: Cli, no: string): Promise<void> => {
  const { editorial, source } = (await cli.intake.get('/v1/articles/{no}', { no })).body;
  if (editorial?.latest.state !== 'draft' || source?.isEdited) return;
  const { edited, reviewed } = editorial.latest;
  if (reviewed && Date.parse(reviewed.at) >= Date.parse(edited.at)) return;
  await cli.intake.post('/v1/articles/{no}/submit', { no, body: { rev: editorial.rev } });
};

export const importArticles = async (cli: Cli, name: string, options: Options): Promise<void> => {
  const root = resolve(cli.cwd, name);
  const { source = basename(root), visibility, encoding } = options;
  const results = new Map<string, Result>();
  const files = await listFiles(root, (dir, error) => {
    if (dir === '') throw usage(t('article.unreadable', { name, cause: causeOf(error) }));
    results.set(dir, failed(cli, dir, error));
  });
  const documents = files.filter((file) => documentName.test(file));
  if (documents.length === 0) throw usage(t('article.noFiles', { name }));
  for (const file of files)
    if (!documentName.test(file) && !pictureName.test(file))
      results.set(file, { file, outcome: 'skipped', notes: [t('article.otherFile')] });

  const pathOf = (file: string): string => `${source}/${file}`.normalize();
  const articles = await importedArticles(cli);
  const paths = new Set(documents.map(pathOf));
  const others = [...articles].flatMap(([path, one]) =>
    paths.has(path) || one.state === 'withdrawn' ? [] : one,
  );
  const numberOf = (file: string): string | undefined => articles.get(pathOf(file))?.no;
  const unlinked = new Map<string, string[]>();
  const importFile = async (file: string): Promise<void> => {
    const path = pathOf(file);
    try {
      const read = await readArticle({ root, encoding, numberOf }, file);
      unlinked.set(file, read.unlinked);
      // The same title from another path may be a file that was moved or renamed.
      const old = articles.get(path) ?? others.find(({ title }) => title === read.stated.title);
      if (old) articles.set(path, old);
      if (old?.source?.isEdited && old.state !== 'withdrawn') read.notes.push(t('article.keptEdit'));
      if (old?.source && old.source.path !== path)
        read.notes.push(t('article.sameFile', { path: old.source.path }));
      const { outcome, article } = await saveArticle(cli, read, { path, old, visibility });
      articles.set(path, article);
      const isNew = results.get(file)?.outcome === 'created';
      results.set(file, { file, outcome: isNew ? 'created' : outcome, no: article.no, notes: read.notes });
    } catch (error) {
      results.set(file, failed(cli, file, error, numberOf(file)));
    }
  };
  const progress = progressBar(cli);
  for (const [i, file] of documents.entries()) {
    progress.show(i / documents.length, file);
    await importFile(file);
  }
  progress.clear();
  // A link to a later file needs that file's number.
  for (const [file, targets] of [...unlinked]) if (targets.some(numberOf)) await importFile(file);
  for (const { file, no, outcome } of options.submit ? results.values() : [])
    if (no && outcome !== 'failed')
      await submit(cli, no).catch((error) => results.set(file, failed(cli, file, error, no)));
  const next = options.submit ? t('article.nextPublish', { source }) : t('article.nextSubmit');
  printResults(cli, [...results.values()], next);
};
