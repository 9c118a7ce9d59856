/** How often what was read from messages had to be corrected. */
import { Stack, Text } from '@mantine/core';
import {
  type GuessKind,
  type GuessOutcome,
  guessOutcomes,
} from '@perennial/domain/desk/ticket/context/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';

type Row = { kind: GuessKind } & Record<GuessOutcome, number>;

const days = 90;

const totalOf = (row: Row): number => guessOutcomes.reduce((sum, outcome) => sum + row[outcome], 0);
const shareOf = (row: Row, outcome: GuessOutcome): string =>
  row[outcome] === 0 ? '0' : `${row[outcome]} (${Math.round((100 * row[outcome]) / totalOf(row))}%)`;

export const Guesses = () => {
  const s = useMessages(contextMessages);
  const query = useQuery({
    queryKey: ['ticket', 'guesses'],
    queryFn: ({ signal }) => api.get('/v1/ticket-guesses', { query: { days }, signal }),
  });
  const columns: Column<Row>[] = [
    [s('guesses.kind'), ({ kind }) => s(`field.${kind}`)],
    [s('guesses.total'), totalOf],
    ...guessOutcomes.map((outcome): Column<Row> => [s(`guesses.${outcome}`), (row) => shareOf(row, outcome)]),
  ];
  return (
    <Stack>
      <Text size="sm" c="dimmed">
        {s('guesses.about', { days })}
      </Text>
      <DataTable query={query} keyOf={({ kind }) => kind} columns={columns} none={s('none')} />
    </Stack>
  );
};
