/** The modules' errors are copied into `messages`, because any process may have to translate any of them. */
import { type Catalogue, type Locale, locales } from '@perennial/messages/translate';
import { featuresFolder, registrySource } from './registries.ts';
import { importAll, merged, tableOf } from './tables.ts';

const filesOf = async (root: string, locale: Locale): Promise<[string, string][]> => {
  const file = `messages/${locale}`;
  const catalogues = await importAll<Catalogue>(root, file);
  const withHelp = catalogues.filter(([, { help }]) => help).map(([feature]) => feature);
  return [
    [
      `packages/messages/src/generated/${locale}.ts`,
      tableOf(
        'moduleErrors',
        merged(catalogues, ({ errors }) => errors),
      ),
    ],
    [
      `${featuresFolder}/registry/help-${locale}.ts`,
      registrySource(file, { name: 'help', shape: 'table' }, withHelp),
    ],
  ];
};

export const messageFiles = async (root: string): Promise<[string, string][]> =>
  (await Promise.all(locales.map((locale) => filesOf(root, locale)))).flat();
