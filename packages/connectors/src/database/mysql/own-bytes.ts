import { encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { encodeColumn } from '../encoding/codec.ts';
import { encoderOf } from '../text-encoder.ts';
import { literalIn } from './identifier.ts';
import type { CatalogColumn } from './kinds.ts';
import { takesAnyBytes } from './read-column.ts';

/** A literal for a latin1 or ascii column, in the plan's encoding. Undefined if the server can convert the text. @throws Unwritable */
export const ownBytes = (
  { table, name, charset = '', collation }: CatalogColumn,
  text: string,
  settings: TextSettings,
  encoder = encoderOf,
): string | undefined =>
  (settings.encoding ?? settings.columnEncodings) !== undefined &&
  collation !== undefined &&
  takesAnyBytes(charset)
    ? literalIn(charset, collation, encodeColumn(text, encodingsOf(settings, 'latin1')(table, name), encoder))
    : undefined;
