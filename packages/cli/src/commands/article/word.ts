import { causeOf, failure } from '@perennial/cli-kit/failure';
import mammoth from 'mammoth';
import { htmlToMarkdown } from './html.ts';
import { t } from './messages.ts';

/** `front` is the front matter. `embedded` has Word's pictures, by the URL that they have in `text`. */
export type Converted = {
  text: string;
  front?: Record<string, unknown>;
  embedded?: Map<string, Buffer<ArrayBuffer>>;
};

/** Word 97 files and encrypted ones are OLE containers. */
const oleSignature = 'd0cf11e0';
/** Warnings about formatting. Pictures are checked later. */
const harmless =
  /^(Unrecognised \w+ style|\w+ style with ID|Image of type)|ignored: (w:tblPrEx|v:(stroke|fill|path)|.*\}lock)$/;

export const wordToMarkdown = async (buffer: Buffer, notes: string[]): Promise<Converted> => {
  if (buffer.toString('hex', 0, 4) === oleSignature) throw failure(t('article.oldOrEncrypted'));
  const embedded = new Map<string, Buffer<ArrayBuffer>>();
  const convertImage = mammoth.images.imgElement(async (image) => {
    const bytes = Buffer.from(await image.readAsBuffer());
    const src = `image${embedded.size + 1}.${image.contentType?.replace(/^.*[/-]/, '')}`;
    embedded.set(src, bytes);
    return { src };
  });
  const { value, messages } = await mammoth
    .convertToHtml({ buffer }, { convertImage, styleMap: ["p[style-name='Title'] => h1:fresh"] })
    .catch((error: unknown) => {
      throw failure(t('article.damaged', { cause: causeOf(error) }));
    });
  for (const { message } of messages)
    if (!harmless.test(message)) notes.push(t('article.wordPart', { message }));
  // The library drops these without a warning. A ZIP file has the names of its parts in plain text.
  if (['word/charts/', 'word/diagrams/', 'word/embeddings/'].some((part) => buffer.includes(part)))
    notes.push(t('article.wordObjects'));
  return { text: htmlToMarkdown(value), embedded };
};
