/** Adapts Markdown to an article. It replaces ranges of the text, so that the rest stays as its author wrote it. */

import type { Definition, Heading, Nodes, Root } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { toString as textOf } from 'mdast-util-to-string';
import { gfm } from 'micromark-extension-gfm';
import { visit } from 'unist-util-visit';
import { htmlToMarkdown } from './html.ts';
import { t } from './messages.ts';

type Edit = { start: number; end: number; text: string };

/** Each returns the URL that the article uses instead, or undefined if there is none. */
export type Targets = {
  image: (url: string) => Promise<string | undefined>;
  link: (url: string) => string | undefined;
};

export const isRemote = (url: string): boolean => /^(?!file:|data:)([a-z][a-z\d+.-]+:|\/\/|#|$)/i.test(url);

const parse = (text: string): Root =>
  fromMarkdown(text, { extensions: [gfm({ singleTilde: false })], mdastExtensions: [gfmFromMarkdown()] });

const nodesOf = (tree: Nodes): Nodes[] => {
  const nodes: Nodes[] = [];
  visit(tree, (node) => void nodes.push(node));
  return nodes;
};

const rangeOf = ({ position }: Nodes): Omit<Edit, 'text'> => ({
  start: position?.start.offset ?? 0,
  end: position?.end.offset ?? 0,
});

const applyEdits = (source: string, edits: Edit[]): string =>
  edits
    .toSorted((a, b) => b.start - a.start)
    .reduce((all, { start, end, text }) => all.slice(0, start) + text + all.slice(end), source);

/** Other HTML may be a placeholder such as `<user>`, or a sample of XML. */
const formatting =
  /(?:^[ \t]+)?(<!--.*?-->|<table.*<\/table>|<\/?(?:img|br|font|span|div|p|center|u)(?:[\s/][^>]*)?>)/gims;

/** Tag by tag, because a block of HTML also takes in the Markdown on the lines after it. */
const withoutFormatting = (html: string, notes: string[]): string => {
  if (/<[a-z]/i.test(html.replace(formatting, ''))) notes.push(t('article.htmlAsText'));
  return html.replace(formatting, (_, tag: string) =>
    /^<(br|\/p|\/div)/i.test(tag) ? ' ' : htmlToMarkdown(tag),
  );
};

/** Rewrites what editors accept beyond standard Markdown: HTML, paths with spaces (Typora) and `![[a.png]]` (Obsidian). */
export const standardize = (source: string, notes: string[]): string => {
  const edits = nodesOf(parse(source)).flatMap((node): Edit[] => {
    const range = rangeOf(node);
    if (node.type === 'html')
      return [{ ...range, text: withoutFormatting(source.slice(range.start, range.end), notes) }];
    if (node.type !== 'text') return [];
    const text = source
      .slice(range.start, range.end)
      .replace(/!\[\[([^\]|\n]+)[^\]\n]*\]\]/g, '![]($1)')
      .replace(/(?<!\\)\]\(([^<>"\n]+?\.\w{2,8})( "[^"\n]*")?\)/g, '](<$1>$2)');
    return text === source.slice(range.start, range.end) ? [] : [{ ...range, text }];
  });
  return applyEdits(source, edits);
};

/** The heading that opens the text, unless it is one of several sections, has a picture, or differs from `stated`. */
const titleOf = ({ children }: Root, stated: unknown): Heading | undefined => {
  const [heading, ...others] = children.filter(
    (node): node is Heading => node.type === 'heading' && node.depth === 1,
  );
  if (!heading || heading !== children[0] || others.length > 0) return undefined;
  const hasPicture = nodesOf(heading).some((node) => 'alt' in node);
  return hasPicture || (stated ?? textOf(heading)) !== textOf(heading) ? undefined : heading;
};

/** Takes the title out of the text, and points its pictures and links at their `targets`. */
export const rewrite = async (
  source: string,
  targets: Targets,
  statedTitle: unknown,
): Promise<{ title: string; body: string }> => {
  const tree = parse(source);
  const heading = titleOf(tree, statedTitle);
  const edits: Edit[] = heading ? [{ ...rangeOf(heading), text: '' }] : [];
  const nodes = tree.children.filter((node) => node !== heading).flatMap(nodesOf);
  const definitions = nodes.filter((node): node is Definition => node.type === 'definition');
  const urlOf = (node: { url: string } | { identifier: string }): string =>
    'url' in node
      ? node.url
      : (definitions.find(({ identifier }) => identifier === node.identifier)?.url ?? '');
  for (const node of nodes) {
    const { start, end } = rangeOf(node);
    if (node.type === 'definition' && !isRemote(node.url)) edits.push({ start, end, text: '' });
    if (node.type === 'image' || node.type === 'imageReference') {
      const url = await targets.image(urlOf(node));
      const alt = (node.alt ?? '').replace(/[[\]\\|\s]+/g, ' ');
      // A picture on the web cannot be shown, so it becomes a link.
      const text = isRemote(urlOf(node)) ? `[${alt || url}](<${url}>)` : `![${alt}](${url})`;
      edits.push({ start, end, text: url === undefined ? alt : text });
    }
    if ((node.type === 'link' || node.type === 'linkReference') && !isRemote(urlOf(node))) {
      const url = targets.link(urlOf(node));
      const last = node.children.at(-1);
      edits.push({ start: last ? rangeOf(last).end : start + 1, end, text: url ? `](${url})` : '' });
      if (!url) edits.push({ start, end: start + 1, text: '' });
    }
  }
  return { title: textOf(heading), body: applyEdits(source, edits).trim() };
};
