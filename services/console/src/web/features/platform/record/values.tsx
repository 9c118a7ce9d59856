/** Shows the labels and values of any record type. */
import { Badge } from '@mantine/core';
import { labelOf, type RecordType, textOf } from '@perennial/domain/platform/record/define';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useLocalized, useT } from '../../../i18n/hooks.ts';
import type { Shown } from './queries.ts';

export const useLabel = (): ((type: RecordType, key: string) => string) => {
  const localized = useLocalized();
  return (type, key) => localized({ zh: labelOf(type, 'zh-CN', key), en: labelOf(type, 'en', key) });
};

export const useText = (type: RecordType): ((record: Shown, field: string) => string | undefined) => {
  const locale = useLocale();
  const nameOf = useNameOf();
  return (record, field) => {
    const text = textOf(type, record, field, locale);
    const kind = type.fields[field]?.kind;
    if (kind === 'contract') return nameOf('contracts', text);
    return kind === 'person' || kind === 'customer'
      ? nameOf(kind === 'person' ? 'people' : 'customers', text)
      : text;
  };
};

export const StateBadge = ({
  type,
  record: { state, overdue, closedAt },
}: {
  type: RecordType;
  record: Shown;
}) => {
  const t = useT();
  const label = useLabel();
  if (state === undefined) return null;
  return (
    <Badge variant="light" tt="none" miw="max-content" color={overdue ? 'red' : closedAt ? 'gray' : 'teal'}>
      {overdue ? t('record.overdue') : label(type, `state.${state}`)}
    </Badge>
  );
};
