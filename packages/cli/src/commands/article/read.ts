/** Reads a Markdown or Word file as an article. */
import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { unescape as decodePath } from 'node:querystring';
import { causeOf, failure } from '@perennial/cli-kit/failure';
import { imageTypes, maxBodyLength } from '@perennial/domain/desk/article/rules';
import { isObject } from '@perennial/domain/input/is-object';
import { shorten } from '@perennial/domain/text/rules';
import { mediaTypeOf } from '@perennial/features/platform/attachment/actions/media-type';
import { decodeText } from '@perennial/tabular/decode';
import { parseDocument } from 'yaml';
import { readInside } from './folder.ts';
import { isRemote, rewrite, standardize } from './markdown.ts';
import { t } from './messages.ts';
import { type Converted, wordToMarkdown } from './word.ts';

export type Folder = {
  root: string;
  encoding?: string | undefined;
  numberOf: (file: string) => string | undefined;
};

export type ArticleFile = {
  /** What the file states. The front matter is not validated yet. */
  stated: { title: string; body: string; [property: string]: unknown };
  /** By SHA-256. */
  pictures: Map<string, { name: string; bytes: Buffer<ArrayBuffer> }>;
  /** Files that it links to, and that have no article yet. */
  unlinked: string[];
  notes: string[];
};

const properties = ['title', 'visibility', 'language', 'modules', 'roles', 'versions'];

const splitFrontMatter = (text: string, notes: string[]): Converted => {
  const [block = '', yaml = ''] =
    /^\s*---[ \t]*\n(?=(?:#[^\n]*\n)*[^\n:]+:\s)(.*?)\n(?:---|\.\.\.)[ \t]*(?:\n|$)/s.exec(text) ?? [];
  // With this schema every value is text, so version 1.10 does not become 1.1.
  const document = parseDocument(yaml, { schema: 'failsafe' });
  const all: unknown = document.toJS();
  if (document.errors[0])
    throw failure(t('article.frontMatter', { cause: document.errors[0].message.split('\n')[0] ?? '' }));
  if (!isObject(all)) return { text };
  const front: Record<string, unknown> = {};
  for (const [given, value] of Object.entries(all)) {
    const name = given.toLowerCase();
    if (!properties.includes(name)) notes.push(t('article.ignoredProperty', { name: given }));
    else if (value) front[name] = name === 'modules' || name === 'roles' ? [value].flat() : value;
  }
  return { text: text.slice(block.length), front };
};

/** Where a URL in `file` points. An absolute path stays absolute. */
const pathOf = (file: string, url: string): string => {
  const path = decodePath(url.replace(/^file:\/\/|[?#][^.]*$/gi, '')).replaceAll('\\', '/');
  if (/^[a-z]:/i.test(path)) return `/${path}`;
  return posix.isAbsolute(path) ? path : posix.join(posix.dirname(file), path);
};

const pictureAt = async (root: string, file: string, url: string): Promise<Buffer<ArrayBuffer>> =>
  url.startsWith('data:')
    ? Buffer.from(url.slice(url.indexOf(',') + 1), 'base64')
    : readInside(root, pathOf(file, url));

export const readArticle = async (
  { root, encoding, numberOf }: Folder,
  file: string,
): Promise<ArticleFile> => {
  const found: Omit<ArticleFile, 'stated'> = { pictures: new Map(), unlinked: [], notes: [] };
  const { pictures, unlinked, notes } = found;
  const bytes = await readInside(root, file);
  if (bytes.length === 0) throw failure(t('article.empty'));
  const {
    text,
    embedded,
    front = {},
  } = /\.(md|markdown)$/i.test(file)
    ? splitFrontMatter(decodeText(bytes, encoding).replace(/\r\n?/g, '\n'), notes)
    : await wordToMarkdown(bytes, notes);
  const image = async (url: string): Promise<string | undefined> => {
    const name = shorten(decodePath(url), 120);
    if (isRemote(url)) {
      notes.push(t('article.remotePicture', { name }));
      return url || undefined;
    }
    try {
      const picture = embedded?.get(url) ?? (await pictureAt(root, file, url));
      if (!imageTypes.includes(await mediaTypeOf(picture))) throw failure(t('article.notPicture'));
      const sha256 = hash('sha256', picture);
      pictures.set(sha256, {
        name: url.startsWith('data:') ? 'image' : posix.basename(pathOf(file, name)),
        bytes: picture,
      });
      return `attachment:${sha256}`;
    } catch (error) {
      notes.push(t('article.pictureLeftOut', { name, cause: causeOf(error) }));
      return undefined;
    }
  };
  const link = (url: string): string | undefined => {
    const no = numberOf(pathOf(file, url));
    if (no) return `/knowledge/${no}`;
    unlinked.push(pathOf(file, url));
    notes.push(t('article.linkLeftOut', { name: decodePath(url) }));
    return undefined;
  };
  const { title, body } = await rewrite(
    embedded ? text : standardize(text, notes),
    { image, link },
    front.title,
  );
  if (body === '') throw failure(t('article.empty'), ...notes);
  if (body.length > maxBodyLength)
    throw failure(t('article.tooLong', { length: body.length, max: maxBodyLength }));
  return {
    ...found,
    stated: { title: title || posix.parse(file).name, ...front, body },
    notes: [...new Set(notes)],
  };
};
