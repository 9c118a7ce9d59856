/** What the generic register page needs to know about one register. */

import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import { listText } from '@perennial/messages/format/name';
import { type SetupTranslate, setupMessages } from '@perennial/messages/platform/setup';
import type { Locale } from '@perennial/messages/translate';
import type { ComponentType } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { type Translate, useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import type { Column } from '../../../parts/data-table.tsx';
import type { Json } from '../../../parts/form/bind.ts';
import type { Field } from '../../../parts/form/fields.ts';

export type Context = {
  t: Translate;
  s: SetupTranslate;
  locale: Locale;
  timeZone: string;
  nameOf: ReturnType<typeof useNameOf>;
};

export const useRegisterContext = (): Context => ({
  t: useT(),
  s: useMessages(setupMessages),
  locale: useLocale(),
  timeZone: useMe().timeZone,
  nameOf: useNameOf(),
});

export type Editor<N extends RegisterName> = {
  register: N;
  /** Starts the generated id of a row whose name has no Latin letters. */
  singular: string;
  /** Named by their dotted path in the row. The id and the reason are added. */
  fields: readonly Field[];
  /** Adds members for fields that have no place in the row; `tidy` removes them. */
  prepare?: (row: Json) => Json;
  /** Makes the edited row consistent before it is saved. */
  tidy?: (row: Json) => Json;
  /** Shows the effect of an edit before it is saved. */
  Preview?: ComponentType<{ patch: Json }>;
};

export type Description<N extends RegisterName> = Editor<N> & {
  add: string;
  none: string;
  how: string;
  nameOf: (row: RegisterRow<N>) => string;
  /** After the name. Their text is what the filter searches. */
  columns: readonly Column<RegisterRow<N>>[];
};

/** The first few names, and how many more there are. */
export const someNames = ({ s, locale }: Context, names: readonly (string | undefined)[]): string => {
  const list = listText(
    names.slice(0, 4).flatMap((one) => one ?? []),
    locale,
  );
  return names.length > 4 ? s('list.andMore', { list, more: names.length - 4 }) : list;
};
