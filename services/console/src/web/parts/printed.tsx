/** Shows the sections of the printed report, so that the screen and the PDF cannot differ. */
import { Anchor, Paper, SimpleGrid, Stack, Table, Text, Title, useMatches } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import type { Answers } from '../api/reporting.ts';
import { Facts } from './facts.tsx';
import { Section } from './section.tsx';

export type Printed = Answers['reports']['annual'];
type Block = Printed['sections'][number]['blocks'][number];
type Cell = Printed['facts'][number][1];

const colors = {
  good: 'var(--mantine-color-teal-light-color)',
  bad: 'var(--mantine-color-red-light-color)',
  open: 'dimmed',
};

const CellView = ({ cell }: { cell: Cell }) => {
  if (typeof cell === 'string') return cell;
  const { text, tone, note, link, code } = cell;
  return (
    <>
      {link ? (
        <Anchor component={Link} to={link} size="sm" underline="always">
          {text}
        </Anchor>
      ) : (
        <Text span size="sm" c={tone && colors[tone]} ff={code && 'monospace'}>
          {text}
        </Text>
      )}
      {note ? (
        <Text size="xs" c="dimmed">
          {note}
        </Text>
      ) : null}
    </>
  );
};

const FactsView = ({ facts }: { facts: Printed['facts'] }) => (
  <Facts rows={facts.map(([name, cell]) => [name, <CellView key={name} cell={cell} />])} />
);

/** A document's parts never move, so their position is their key. */
const keyed = <T,>(items: readonly T[]): [string, T][] => Object.entries(items);

type TableBlock = Extract<Block, { kind: 'table' }>;

/** Each row as a list that starts with its primary column, so that a phone shows it without scrolling sideways. */
const StackedRows = ({ columns, rows, total }: TableBlock) => {
  const ordered = [...columns.entries()].toSorted(
    ([, a], [, b]) => Number(b.primary ?? false) - Number(a.primary ?? false),
  );
  return (
    <Stack gap="xs">
      {keyed(total ? [...rows, total] : rows).map(([key, cells]) => (
        <Paper key={key} withBorder px="sm" py={4}>
          <FactsView
            facts={ordered.flatMap(([i, { title }]): Printed['facts'] => {
              const cell = cells[i];
              return cell ? [[title, cell]] : [];
            })}
          />
        </Paper>
      ))}
    </Stack>
  );
};

const TableView = (table: TableBlock) => {
  const { columns, rows, total, caption } = table;
  const isNarrow = useMatches({ base: true, sm: false }, { getInitialValueInEffect: false });
  if (isNarrow) return <StackedRows {...table} />;
  const row = (cells: Cell[]) =>
    keyed(cells).map(([i, cell]) => (
      <Table.Td key={i} ta={columns[Number(i)]?.align} style={{ verticalAlign: 'top' }}>
        <CellView cell={cell} />
      </Table.Td>
    ));
  return (
    <Table.ScrollContainer
      minWidth={Math.max(460, 125 * columns.length)}
      scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
    >
      <Table fz="sm" verticalSpacing={5} captionSide="top">
        {caption ? <Table.Caption ta="start">{caption}</Table.Caption> : null}
        <Table.Thead>
          <Table.Tr>
            {keyed(columns).map(([i, { title, align, share }]) => (
              <Table.Th key={i} ta={align} w={share && `${share}%`}>
                {title}
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {keyed(rows).map(([i, cells]) => (
            <Table.Tr key={i}>{row(cells)}</Table.Tr>
          ))}
          {total ? <Table.Tr fw={600}>{row(total)}</Table.Tr> : null}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};

const BlockView = ({ block }: { block: Block }) => {
  if (block.kind === 'table') return <TableView {...block} />;
  if (block.kind === 'facts') return <FactsView facts={block.facts} />;
  if (block.kind === 'heading')
    return (
      <Title order={3} size="h6">
        {block.text}
      </Title>
    );
  return block.kind === 'text' ? <Text size="sm">{block.text}</Text> : null;
};

export const Summary = ({ summary = [] }: Pick<Printed, 'summary'>) => (
  <SimpleGrid cols={{ base: 1, sm: 2 }} spacing="sm" translate="no">
    {summary.map(({ title, lines }) => (
      <Paper key={title} withBorder px="md" py="xs" fz="sm" style={{ overflowWrap: 'anywhere' }}>
        <Title order={2} size="h6" mb={4}>
          {title}
        </Title>
        {keyed(lines).map(([i, line]) => (
          <div key={i}>
            <CellView cell={line} />
          </div>
        ))}
      </Paper>
    ))}
  </SimpleGrid>
);

/** The evidence comes last, and the boxes for seals are only for paper. */
const onScreen = (sections: Printed['sections']): Printed['sections'] =>
  sections
    .filter(({ blocks }) => !blocks.some(({ kind }) => kind === 'seals'))
    .toSorted((a, b) => Number(a.appendix ?? false) - Number(b.appendix ?? false));

/** The server has translated it. */
export const Sections = ({ sections }: Pick<Printed, 'sections'>) => (
  <Stack translate="no" style={{ overflowWrap: 'anywhere' }}>
    {onScreen(sections).map(({ title, lead, blocks }) => (
      <Section key={title} title={title}>
        {lead ? (
          <Text size="sm" c="dimmed" mt={-8}>
            {lead}
          </Text>
        ) : null}
        {keyed(blocks).map(([i, block]) => (
          <BlockView key={i} block={block} />
        ))}
      </Section>
    ))}
  </Stack>
);
