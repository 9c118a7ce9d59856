/** Filters by request type and by the value of one custom field. */

import { Select, TextInput } from '@mantine/core';
import { parseFieldFilter, requestTypeLimits } from '@perennial/domain/desk/request-type/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useMessages } from '../../../../i18n/hooks.ts';
import { fieldChoices, typeChoices } from '../../../../parts/form/custom-fields.ts';
import { requestTypesQuery } from '../../automation/index.ts';
import type { TicketsSearch } from './search.ts';

type Filter = Pick<TicketsSearch, 'requestType' | 'field'>;

export const CustomFilters = ({
  filter,
  onChange,
}: {
  filter: Filter;
  onChange: (change: Filter) => void;
}) => {
  const s = useMessages(automationPages);
  const { data: types = [] } = useQuery(requestTypesQuery);
  const [{ key, text }, setTyped] = useState(() => parseFieldFilter(filter.field ?? ''));
  useEffect(() => {
    // A saved view or "Clear filters" changes the URL.
    setTyped((old) => (filter.field ? parseFieldFilter(filter.field) : { ...old, text: '' }));
  }, [filter.field]);
  if (types.length === 0) return null;
  const apply = (chosen: string): void =>
    onChange({ field: chosen && text.trim() ? `${chosen}=${text.trim()}` : undefined });
  const named = (label: string) => ({ 'size': 'xs', 'w': 132, 'aria-label': label, 'placeholder': label });
  return (
    <>
      <Select
        {...named(s('type.one'))}
        searchable
        clearable
        data={typeChoices(types)}
        value={filter.requestType ?? null}
        onChange={(no) => onChange({ requestType: no ?? undefined })}
      />
      <Select
        {...named(s('field.one'))}
        searchable
        clearable
        data={fieldChoices(types)}
        value={key || null}
        onChange={(chosen) => {
          setTyped({ key: chosen ?? '', text });
          apply(chosen ?? '');
        }}
      />
      {key ? (
        <TextInput
          {...named(s('field.value'))}
          w={160}
          maxLength={requestTypeLimits.valueLength}
          value={text}
          onChange={({ currentTarget }) => setTyped({ key, text: currentTarget.value })}
          onBlur={() => apply(key)}
          onKeyDown={(event) => event.key === 'Enter' && !event.nativeEvent.isComposing && apply(key)}
        />
      ) : null}
    </>
  );
};
