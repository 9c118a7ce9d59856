/** A cell's text as its fonts show it. Source: ECMA-376 part 1, 18.4 (shared strings) and 18.8.22 (font). */
import { isSymbolFont, symbolText } from '@perennial/domain/text/symbol-fonts';
import type { Cell } from './cell.ts';

/** Only what changes the meaning of a text. */
export type Font = { isStruck?: true; symbols?: string };

/** A run without a font has that of its cell. */
export type Run = { text: string; font?: Font | undefined };

type Attributes = Readonly<Record<string, string>>;

/** Takes a child element of `<font>` or `<rPr>`. */
export const addToFont = (font: Font, name: string, { val }: Attributes): void => {
  if (name === 'strike' && val !== '0' && val !== 'false') font.isStruck = true;
  else if ((name === 'name' || name === 'rFont') && val && isSymbolFont(val)) font.symbols = val;
};

/** Characters that XML cannot hold are written as `_x000D_`. */
export const unescapeText = (text: string): string =>
  text.replaceAll(/_x([0-9A-Fa-f]{4})_/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

/** Collects the content of `<si>` or `<is>`, without its phonetic guide. */
export const richTextReader = () => {
  let runs: Run[] = [];
  let font: Font | undefined;
  let [inText, inPhonetic] = [false, false];
  return {
    open(name: string, attributes: Attributes): void {
      if (name === 't') inText = !inPhonetic;
      else if (name === 'rPh') inPhonetic = true;
      else if (name === 'rPr') font = {};
      else if (font) addToFont(font, name, attributes);
    },
    text(text: string): void {
      if (inText) runs.push({ text, font });
    },
    close(name: string): void {
      if (name === 't') inText = false;
      else if (name === 'rPh') inPhonetic = false;
      else if (name === 'r') font = undefined;
    },
    /** A text without fonts of its own is a string, which takes less memory. */
    take(): string | Run[] {
      const taken = runs;
      runs = [];
      return taken.some((run) => run.font) ? taken : unescapeText(taken.map(({ text }) => text).join(''));
    },
  };
};

/** Struck characters are left out, as in a correction. If nothing else remains, the whole cell is struck. */
export const textCell = (content: string | readonly Run[], cellFont: Font | undefined): Cell => {
  if (typeof content === 'string' && !cellFont) return { kind: 'text', value: content };
  const runs = (typeof content === 'string' ? [{ text: content }] : content).map(
    ({ text, font = cellFont }: Run) => ({ text, ...font }),
  );
  const kept = runs.filter(({ isStruck }) => !isStruck);
  const isStruck =
    kept.every(({ text }) => text.trim() === '') && runs.some(({ text }) => text.trim() !== '');
  const shown = (isStruck ? runs : kept).map(({ text, symbols = '' }) => ({
    text: symbolText(symbols, text),
    typed: text,
    symbols,
  }));
  const joined = shown.map(({ text, typed }) => text ?? typed).join('');
  const unreadFont = shown.find(({ text }) => text === undefined)?.symbols;
  return {
    kind: 'text',
    value: typeof content === 'string' ? joined : unescapeText(joined),
    ...(isStruck && { isStruck }),
    ...(unreadFont && { unreadFont }),
  };
};
