/** An escaped character, a fenced block or a code span. Each has its literal text in a group. */
const literal = /\\([!-/:-@[-`{-~\n])|^```.*\n([\s\S]*?)\n```$|`([^`\n]+)`/;
const pictureOrHeading = /!\[[^\]]*\]\((?:attachment:(\w+)|[^)]*)\)|^#{1,6} +/;
const boldOrLink = /\*\*(\S.*?)\*\*|\[([^\]]+)\]\(([^)\s]+)\)/;
/** One pass, so that literal text is not read as markup. */
const markup = new RegExp(
  [literal, pictureOrHeading, boldOrLink].map(({ source }) => source).join('|'),
  'gm',
);

/** An article as a reply, which is plain text. Lists and tables read well as they are, and a picture leaves its file's name. */
export const asReplyText = (
  markdown: string,
  files: readonly { sha256: string; name: string }[] = [],
): string =>
  markdown
    .replace(markup, (_, ...[escaped, block, code, picture, bold, label, url]: (string | undefined)[]) => {
      const file = files.find(({ sha256 }) => sha256 === picture);
      if (file) return `[${file.name}]`;
      if (label) return `${asReplyText(label)} (${url})`;
      return bold ? asReplyText(bold) : (escaped ?? block ?? code ?? '');
    })
    .replaceAll('&#47;', '/')
    .trim();
