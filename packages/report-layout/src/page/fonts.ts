/** The glyphs a document uses, and no others, of a font that knows Chinese as well as Latin (SIL Open Font License). */
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const family = '@expo-google-fonts/noto-sans-sc';
const weights = [
  { weight: 400, file: `${family}/400Regular/NotoSansSC_400Regular.ttf` },
  { weight: 700, file: `${family}/700Bold/NotoSansSC_700Bold.ttf` },
] as const;

/** Of what CSS counts pages with. */
const always = '0123456789 /.-';

/** TrueType, as a PDF takes it in by its name; packed fonts would take a hundred times as long to make. */
export const fontFaces = async (text: string): Promise<string> => {
  const { default: subsetFont } = await import('subset-font');
  const used = [...new Set(text + always)].join('');
  const faces = await Promise.all(
    weights.map(async ({ weight, file }) => {
      const font = await readFile(fileURLToPath(import.meta.resolve(file)));
      const subset = await subsetFont(font, used, { targetFormat: 'sfnt' });
      return `@font-face{font-family:"Document";font-weight:${weight};src:url(data:font/ttf;base64,${subset.toString('base64')})}`;
    }),
  );
  return faces.join('\n');
};
