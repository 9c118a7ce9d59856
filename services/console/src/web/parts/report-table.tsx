/** A report's sections and tables. */
import { Group, Stack, Table, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';

export type Cells = { key: string; cells: ReactNode[] };

type RowsProps = { headings: string[]; rows: Cells[]; none: string; minWidth?: number };

export const Rows = ({ headings, rows, none, minWidth = 420 }: RowsProps) =>
  rows.length === 0 ? (
    <Text size="sm" c="dimmed">
      {none}
    </Text>
  ) : (
    <Table.ScrollContainer minWidth={minWidth} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
      <Table fz="sm" verticalSpacing={5}>
        <Table.Thead>
          <Table.Tr>
            {headings.map((heading) => (
              <Table.Th key={heading}>{heading}</Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {rows.map(({ key, cells }) => (
            <Table.Tr key={key}>
              {cells.map((cell, at) => (
                <Table.Td key={headings[at]}>{cell}</Table.Td>
              ))}
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );

type SectionProps = { title: string; actions?: ReactNode; children: ReactNode };

export const Section = ({ title, actions, children }: SectionProps) => (
  <Stack gap="xs" component="section">
    <Group justify="space-between">
      <Title order={2} size="h5">
        {title}
      </Title>
      {actions}
    </Group>
    {children}
  </Stack>
);
