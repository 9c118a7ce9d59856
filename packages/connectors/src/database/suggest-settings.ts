import type { Source, TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { suggestEncodings } from './encoding/suggest.ts';
import { suggestParentSpelling } from './mysql/suggest-spelling.ts';
import type { ResolveSecret } from './resolve-connection.ts';

/** The text settings that a draft needs for this source; undefined if there are none. */
export const suggestSettings = async (
  source: Source,
  resolve: ResolveSecret,
  schema: SchemaInfo,
): Promise<TextSettings | undefined> => {
  if (isFileSource(source)) return undefined;
  const parentSpelling = source.kind === 'mysql' ? await suggestParentSpelling(source, resolve, schema) : [];
  const settings = {
    ...(await suggestEncodings(source, resolve, schema)),
    ...(parentSpelling.length > 0 && { parentSpelling }),
  };
  return Object.keys(settings).length > 0 ? settings : undefined;
};
