import { textSettingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import { mentionsIn } from '../cutover/user-triggers.ts';

/**
 * How a query's text columns are decoded. One takes the `columnEncodings` of `query.column`, or else of its namesake in a
 * table that the query names. Results are not scanned beforehand, so values that look like another encoding are quarantined.
 */
export const queryTextSettings = (
  source: TextSettings,
  { name, sql }: { name: string; sql: string },
): TextSettings => {
  const mentions = mentionsIn(sql);
  const inherited = Object.entries(source.columnEncodings ?? {}).flatMap(([qualified, encoding]) => {
    const [table = '', column] = qualified.split('.').slice(-2);
    return mentions(table) ? [[`${name}.${column}`, encoding] as const] : [];
  });
  return {
    strictEncoding: true,
    ...textSettingsOf(source),
    columnEncodings: { ...Object.fromEntries(inherited), ...source.columnEncodings },
  };
};
