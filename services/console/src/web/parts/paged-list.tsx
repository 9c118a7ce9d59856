/** A list's loading, error and empty states, and its button for the next page. */
import { Button, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useT } from '../i18n/hooks.ts';
import { Failed, Loading } from './state.tsx';

/** The result of `usePagedList`, or of a query that has all rows. */
export type ListQuery<Item> = {
  data: { items: readonly Item[] } | undefined;
  error?: unknown;
  refetch?: () => unknown;
  hasNextPage?: boolean;
  isFetchingNextPage?: boolean;
  fetchNextPage?: () => unknown;
};

export const ShowMore = ({ query }: { query: ListQuery<unknown> }) => {
  const t = useT();
  if (!query.hasNextPage) return null;
  return (
    <Button
      variant="default"
      size="xs"
      w="fit-content"
      loading={query.isFetchingNextPage}
      onClick={() => void query.fetchNextPage?.()}
    >
      {t('list.more')}
    </Button>
  );
};

/** For a list that has a limit and no pages: says so if rows are left out. */
export const Truncated = ({ list }: { list: { items: readonly unknown[]; total: number } | undefined }) => {
  const t = useT();
  if (!list || list.total <= list.items.length) return null;
  return (
    <Text size="sm" c="dimmed">
      {t('list.truncated', { n: list.items.length, all: list.total })}
    </Text>
  );
};

type Props<Item> = {
  query: ListQuery<Item>;
  empty: ReactNode;
  children: (items: readonly Item[]) => ReactNode;
};

/** The rows stay if a refetch fails, and with them an open dialog. */
export const PagedList = <Item,>({ query, empty, children }: Props<Item>) => {
  const { data, error, refetch, hasNextPage } = query;
  const failure = error ? <Failed error={error} retry={() => void refetch?.()} /> : null;
  if (!data) return failure ?? <Loading />;
  // A page can be empty although others follow, because the API leaves out rows that the reader may not see.
  if (data.items.length === 0 && !hasNextPage) return failure ?? empty;
  return (
    <>
      {failure}
      {children(data.items)}
      <ShowMore query={query} />
    </>
  );
};
