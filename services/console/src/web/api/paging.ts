/** Reads the lists that the API returns in pages. */
import { type QueryKey, useInfiniteQuery } from '@tanstack/react-query';

/** Goes into the query of a list's request. The compiler requires it there, so that no list ends unnoticed. */
export type Position = { cursor: string | undefined };

/** For a request that wants only the first rows, such as the newest. */
export const firstPage: Position = { cursor: undefined };

type Page<Item = unknown> = { items: Item[]; nextCursor?: string | undefined };

/** For short lists, and for those that the browser filters or counts. */
export const fetchAllPages = async <Item>(
  fetchPage: (position: Position) => Promise<Page<Item>>,
): Promise<Item[]> => {
  let page = await fetchPage(firstPage);
  const items = [...page.items];
  while (page.nextCursor !== undefined) {
    page = await fetchPage({ cursor: page.nextCursor });
    items.push(...page.items);
  }
  return items;
};

type PagedOptions<P> = {
  queryKey: QueryKey;
  fetchPage: (position: Position, signal: AbortSignal) => Promise<P>;
  enabled?: boolean;
  staleTime?: number;
  refetchInterval?: number;
  /** Shows the earlier rows while those of a new filter load. */
  keepsRows?: boolean;
};

/** For `PagedList` and `DataTable`, which offer the next page. `data.first` has the first page's other fields. */
export const usePagedList = <P extends Page>({ fetchPage, keepsRows, ...options }: PagedOptions<P>) =>
  useInfiniteQuery({
    ...options,
    queryFn: ({ pageParam, signal }) => fetchPage(pageParam, signal),
    initialPageParam: firstPage,
    getNextPageParam: ({ nextCursor }): Position | undefined =>
      nextCursor ? { cursor: nextCursor } : undefined,
    placeholderData: (earlier) => (keepsRows ? earlier : undefined),
    select: ({ pages }) => ({
      items: pages.flatMap(({ items }): P['items'] => items) as P['items'],
      first: pages[0],
    }),
  });
