/** Writes small Word files. */
import { strToU8, zipSync } from 'fflate';

const schemas = 'http://schemas.openxmlformats.org';
const namespaces = Object.entries({
  w: 'wordprocessingml/2006/main',
  r: 'officeDocument/2006/relationships',
  m: 'officeDocument/2006/math',
  wp: 'drawingml/2006/wordprocessingDrawing',
  a: 'drawingml/2006/main',
  pic: 'drawingml/2006/picture',
})
  .map(([prefix, path]) => `xmlns:${prefix}="${schemas}/${path}"`)
  .join(' ');

export const run = (text: string, format = ''): string =>
  `<w:r><w:rPr>${format}</w:rPr><w:t>${text}</w:t></w:r>`;
export const paragraph = (runs: string, format = ''): string => `<w:p><w:pPr>${format}</w:pPr>${runs}</w:p>`;
/** Chinese Word numbers its styles: 1 is "heading 1". */
export const heading = (level: 1 | 2, text: string): string =>
  paragraph(run(text), `<w:pStyle w:val="${level}"/>`);
export const listItem = (text: string): string =>
  paragraph(run(text), '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>');
export const table = (...rows: string[][]): string =>
  `<w:tbl>${rows.map((cells) => `<w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`).join('')}</w:tbl>`;
/** `name` is a key of the file's `parts`. */
export const picture = (name: string): string =>
  `<w:r><w:drawing><wp:inline><a:graphic><a:graphicData><pic:pic><pic:blipFill><a:blip r:embed="${name}"/></pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r>`;

export const wordFile = (blocks: string[], parts: Record<string, Uint8Array> = {}): Uint8Array => {
  const styles = [1, 2].map(
    (level) =>
      `<w:style w:type="paragraph" w:styleId="${level}"><w:name w:val="heading ${level}"/></w:style>`,
  );
  const relationships = Object.keys(parts).map(
    (name) => `<Relationship Id="${name}" Type="image" Target="${name}"/>`,
  );
  return zipSync({
    '[Content_Types].xml': strToU8(
      `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="emf" ContentType="image/x-emf"/></Types>`,
    ),
    'word': {
      ...parts,
      'document.xml': strToU8(`<w:document ${namespaces}><w:body>${blocks.join('')}</w:body></w:document>`),
      'styles.xml': strToU8(`<w:styles ${namespaces}>${styles.join('')}</w:styles>`),
      'numbering.xml': strToU8(
        `<w:numbering ${namespaces}><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
      ),
      '_rels/document.xml.rels': strToU8(
        `<Relationships xmlns="${schemas}/package/2006/relationships">${relationships.join('')}</Relationships>`,
      ),
    },
  });
};
