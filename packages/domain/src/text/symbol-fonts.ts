/** What a text shows in a font that puts pictures or Greek letters at the codes of Latin ones. */

const pairs = (codes: string, shown: string): Map<string, string> =>
  new Map([...codes].map((code, i) => [code, [...shown][i] ?? '']));

const asTyped = '0123456789!#%&()+,./:;<=>?[]_{|}°±';

const fonts = new Map([
  [
    'symbol',
    pairs(
      `abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-*£³´¸¹»·Ö®¬¥${asTyped}`,
      `αβχδεφγηιϕκλµνοπθρστυϖωξψζΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ-*≤≥×÷≠≈•√→←∞${asTyped}`,
    ),
  ],
  ['wingdings', pairs('üûþýx¨oqlnJKL§àßØuv', '✓✗☑☒☒☐☐☐●■☺😐☹▪→←➢◆❖')],
  ['wingdings 2', pairs('POQRST£', '✓✗☒☑☒☒☐')],
  ['wingdings 3', new Map<string, string>()],
  ['webdings', pairs('ar', '✓✗')],
  ['marlett', pairs('abr', '✓✓✗')],
]);

export const isSymbolFont = (font: string): boolean => fonts.has(font.toLowerCase());

/** Other characters, such as Chinese ones, come from another font. Word moves the codes to U+F0xx. */
const replaceable = /[!-\u009f¡-\u0192\uf021-\uf0ff]/g;

/** Undefined if the text has a picture that is not known here. */
export const symbolText = (font: string, text: string): string | undefined => {
  const table = fonts.get(font.toLowerCase());
  if (!table) return text;
  const shownBy = (code: string) => table.get(String.fromCharCode(code.charCodeAt(0) % 0xf000));
  return (text.match(replaceable) ?? []).every(shownBy)
    ? text.replace(replaceable, (code) => shownBy(code) ?? code)
    : undefined;
};
