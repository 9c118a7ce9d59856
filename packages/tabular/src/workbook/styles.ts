/** The number format and font of each cell style. Source: ECMA-376 part 1, 18.8.30 (numFmt) and 18.8.10 (cellXfs). */
import { getFormatFromId, isDateFormat } from 'numfmt';
import type { Archive } from './archive.ts';
import { addToFont, type Font } from './rich-text.ts';

export type Style = { kind: 'number' | 'date'; format?: string; font?: Font };

const isBuiltInDate = (id: number): boolean =>
  (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) || (id >= 50 && id <= 58);

/** Chinese Excel spells the escape character as `!`, and General as G/通用格式. Some programs store that as it was typed. */
const standardSpelling = (format: string): string =>
  format.replaceAll(/"[^"]*"|\\.|!(.)|(G\/通用格式)/g, (kept, escaped?: string, general?: string) => {
    if (general) return 'General';
    return escaped ? `\\${escaped}` : kept;
  });

const styleOf = (id: number, custom: string | undefined): Style => {
  // 46 is a duration, [h]:mm:ss, in every country.
  if (custom === undefined && id !== 46 && isBuiltInDate(id)) return { kind: 'date' };
  // A built-in format takes its currency symbol from the reader's locale.
  const format = custom === undefined ? getFormatFromId(id).replaceAll('$', '') : standardSpelling(custom);
  if (/^(\[[^\]]*\])*(general|@|)$/i.test(format) && !/\[\$[^-]/.test(format)) return { kind: 'number' };
  return { kind: isDateFormat(format) ? 'date' : 'number', format };
};

/** Indexed by a cell's `s` attribute. */
export const readStyles = async (archive: Archive): Promise<Style[]> => {
  const custom = new Map<number, string>();
  const fonts: Font[] = [];
  const styles: Style[] = [];
  let list: string | undefined;
  await archive.read('xl/styles.xml', {
    open: (name, a) => {
      const id = Number(a.numFmtId ?? 0);
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') list = name;
      else if (list === 'numFmts') custom.set(id, a.formatCode ?? '');
      else if (list === 'fonts' && name === 'font') fonts.push({});
      else if (list === 'fonts') addToFont(fonts.at(-1) ?? {}, name, a);
      else if (list === 'cellXfs' && name === 'xf') {
        const font = fonts[Number(a.fontId ?? 0)];
        styles.push({ ...styleOf(id, custom.get(id)), ...((font?.isStruck || font?.symbols) && { font }) });
      }
    },
    close: (name) => {
      if (name === list) list = undefined;
    },
  });
  return styles;
};
