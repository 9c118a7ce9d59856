/** A table of query results, with loading, empty and error states, and the next page. */
import { Table } from '@mantine/core';
import type { ReactNode } from 'react';
import { type ListQuery, PagedList } from './paged-list.tsx';
import { Empty } from './state.tsx';

export type Column<T> = readonly [heading: string, cell: (row: T) => ReactNode];

type Props<T> = {
  query: ListQuery<T>;
  keyOf: (row: T) => string;
  /** Heading and cell of each column; a heading is its key, too. */
  columns: readonly Column<T>[];
  none: string;
  how?: string;
  /** Below this width the table scrolls. */
  minWidth?: number;
};

export const DataTable = <T,>({ query, keyOf, columns, none, how, minWidth }: Props<T>) => (
  <PagedList query={query} empty={<Empty title={none}>{how}</Empty>}>
    {(items) => (
      <Table.ScrollContainer
        minWidth={minWidth ?? (columns.length > 4 ? 640 : 560)}
        scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
      >
        <Table fz="sm" verticalSpacing={8} highlightOnHover>
          <Table.Thead>
            <Table.Tr>
              {columns.map(([heading]) => (
                <Table.Th key={heading}>{heading}</Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {items.map((row) => (
              <Table.Tr key={keyOf(row)}>
                {columns.map(([heading, cell]) => (
                  <Table.Td key={heading} style={{ overflowWrap: 'anywhere' }}>
                    {cell(row)}
                  </Table.Td>
                ))}
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    )}
  </PagedList>
);
