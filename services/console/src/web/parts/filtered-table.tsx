/** A `DataTable` with a toolbar, and with a text filter and page numbers for the rows that are loaded. */

import { Group, Pagination, Stack, Text, TextInput } from '@mantine/core';
import { IconSearch } from '@tabler/icons-react';
import { type ReactNode, useState } from 'react';
import { useT } from '../i18n/hooks.ts';
import { type Column, DataTable } from './data-table.tsx';
import { type ListQuery, ShowMore } from './paged-list.tsx';
import { usePinyin } from './pinyin.ts';

type Props<T> = {
  query: ListQuery<T>;
  keyOf: (row: T) => string;
  /** The texts that the filter searches. */
  textOf: (row: T) => readonly (string | undefined)[];
  columns: readonly Column<T>[];
  none: string;
  how?: string;
  minWidth?: number;
  filters?: ReactNode;
  actions?: ReactNode;
};

const pageSize = 50;

const fold = (text: string): string => text.normalize('NFKC').toLowerCase();

export const FilteredTable = <T,>({ query, textOf, filters, actions, ...table }: Props<T>) => {
  const t = useT();
  const [{ filter, page }, setView] = useState({ filter: '', page: 1 });
  const words = fold(filter).split(/\s+/).filter(Boolean);
  const spells = usePinyin(filter);
  const all = query.data?.items ?? [];
  const literal = all.filter((row) => {
    const text = words.length === 0 ? '' : fold(textOf(row).join(' '));
    return words.every((word) => text.includes(word));
  });
  const found = literal.length > 0 ? literal : all.filter((row) => spells(textOf(row).join(' '), filter));
  const pages = Math.ceil(found.length / pageSize);
  const shown = Math.max(1, Math.min(page, pages));
  return (
    <Stack gap="sm">
      <Group justify="space-between" gap="xs">
        <Group gap="xs">
          <TextInput
            type="search"
            size="xs"
            w={220}
            aria-label={t('list.filter')}
            placeholder={t('list.filter')}
            leftSection={<IconSearch size={16} stroke={1.75} />}
            value={filter}
            onChange={({ currentTarget }) => setView({ filter: currentTarget.value, page: 1 })}
          />
          {filters}
        </Group>
        <Group gap="xs">{actions}</Group>
      </Group>
      <DataTable
        {...table}
        {...(words.length > 0 ? { none: t('list.noMatch'), how: t('list.noMatchHint') } : {})}
        query={{
          error: query.error,
          refetch: query.refetch,
          data: query.data && { items: found.slice((shown - 1) * pageSize, shown * pageSize) },
        }}
      />
      {found.length === 0 ? null : (
        <Group justify="space-between">
          <Text size="xs" c="dimmed" role="status">
            {t('common.records', { n: found.length })}
          </Text>
          <Pagination
            size="sm"
            hideWithOnePage
            withControls={false}
            total={pages}
            value={shown}
            onChange={(next) => setView({ filter, page: next })}
          />
        </Group>
      )}
      <ShowMore query={query} />
    </Stack>
  );
};
