/** Converts HTML, from Word or inside Markdown, to the Markdown that an article can show. */
import type { Element } from 'hast';
import { fromHtml } from 'hast-util-from-html';
import { toMdast } from 'hast-util-to-mdast';
import { gfmToMarkdown } from 'mdast-util-gfm';
import { toMarkdown } from 'mdast-util-to-markdown';
import { visit } from 'unist-util-visit';

/** A cell of a Markdown table has a single line. */
const flatten = (cell: Element): void =>
  visit(cell, 'element', (node) => {
    if (node === cell || !/^(p|div|br|h\d|[ou]l|li|table|t[rdh])$/.test(node.tagName)) return;
    node.tagName = 'span';
    node.children.push({ type: 'text', value: ' ' });
  });

const simplify = (node: Element): void => {
  const { tagName, properties, children } = node;
  // Articles have no anchors for Word's bookmarks and footnotes.
  if (tagName === 'a' && /^(#|$)/.test(`${properties.href ?? ''}`)) node.tagName = 'span';
  // Otherwise 10³ would read 103.
  if (tagName === 'sup') children.unshift({ type: 'text', value: '^' });
  if (tagName === 'caption') node.tagName = 'tr';
  if (tagName === 'td' || tagName === 'th') {
    flatten(node);
    // Makes the first row the header, which Word's tables seldom mark.
    node.tagName = 'th';
  }
};

export const htmlToMarkdown = (html: string): string => {
  const tree = fromHtml(html, { fragment: true });
  visit(tree, 'element', simplify);
  const options = { bullet: '-' as const, extensions: [gfmToMarkdown({ tablePipeAlign: false })] };
  return (
    toMarkdown(toMdast(tree, { nodeHandlers: { comment: () => undefined } }), options)
      // The character after `**注意：**` comes as an entity, which search would not find. A space works as well.
      .replace(
        /(?<=[*~])&#x([4-9]\w{3});/g,
        (_, hex: string) => ` ${String.fromCodePoint(Number(`0x${hex}`))}`,
      )
      .replace(
        /&#x([4-9]\w{3});(?=[*~])/g,
        (_, hex: string) => `${String.fromCodePoint(Number(`0x${hex}`))} `,
      )
      .trim()
  );
};
