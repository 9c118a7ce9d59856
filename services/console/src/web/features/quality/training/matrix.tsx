/** The competence matrix of one customer: people by courses and documents, today or on a past date. */
import { Button, Group, Select, Stack, Table, Text, TextInput } from '@mantine/core';
import type { Standing } from '@perennial/client/client';
import { trainingMessages, trainingPages } from '@perennial/features/quality/training/messages';
import { isMet } from '@perennial/features/quality/training/rules';
import { todayIn } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { IconTable } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { StandingBadge, standingsQuery, useStandingText } from '../../../parts/standings.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { ItemLink } from './item-link.tsx';

const { useSearch, useNavigate } = getRouteApi('/training');

/** No customer can have this id. */
const staff = '_staff';

const Grid = ({ standings }: { standings: readonly Standing[] }) => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const textOf = useStandingText();
  const items = [...new Map(standings.map((one) => [one.item, one])).values()].sort(
    (a, b) => a.kind.localeCompare(b.kind) || a.item.localeCompare(b.item),
  );
  const required = standings.filter((one) => one.required);
  const people = [...new Set(standings.map(({ person }) => person))].map((id) =>
    standings.filter(({ person }) => person === id),
  );
  if (items.length === 0)
    return (
      <Empty title={s('matrix.none')} icon={IconTable}>
        {s('matrix.how')}
      </Empty>
    );
  return (
    <>
      <Text size="sm" role="status">
        {s('matrix.progress', {
          done: required.filter(({ state }) => isMet(state)).length,
          total: required.length,
        })}
      </Text>
      <Table.ScrollContainer
        minWidth={120 + 140 * items.length}
        scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
      >
        <Table fz="sm" verticalSpacing={8} withColumnBorders layout="fixed">
          <Table.Thead>
            <Table.Tr>
              <Table.Th w={120}>{r('field.person')}</Table.Th>
              {items.map((one) => (
                <Table.Th key={one.item} fw={400} style={{ verticalAlign: 'top', whiteSpace: 'normal' }}>
                  <Text size="xs" c="dimmed">
                    {r(`kind.${one.kind}`)}
                  </Text>
                  <ItemLink {...one} />
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {people.map((own) => (
              <Table.Tr key={own[0]?.person}>
                <Table.Th scope="row" fw={500} translate="no">
                  {own[0]?.name}
                </Table.Th>
                {items.map(({ item }) => {
                  const cell = own.find((one) => one.item === item);
                  return (
                    <Table.Td key={item}>
                      {cell ? <StandingBadge state={cell.state} /> : null}
                      <Text size="xs" c="dimmed">
                        {cell ? textOf(cell, true) : '–'}
                      </Text>
                    </Table.Td>
                  );
                })}
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
    </>
  );
};

export const Matrix = () => {
  const s = useMessages(trainingPages);
  const r = useMessages(trainingMessages);
  const me = useMe();
  const lang = useLocale();
  const customers = useEntries('customers');
  const [search, navigate] = [useSearch(), useNavigate()];
  const today = todayIn(defaultTimeZone);
  const { date = today, customer = me.customer ?? customers[0]?.id ?? staff } = search;
  const filter = { date, ...(customer === staff ? { staff: 'true' as const } : { customer }) };
  const { data, error } = useQuery(standingsQuery(filter));
  const show = (next: object) => void navigate({ search: { ...search, ...next }, replace: true });
  const choices = [
    ...customers.map(({ id, name }) => ({ value: id, label: name })),
    { value: staff, label: s('audience.staff') },
  ];
  return (
    <Stack gap="sm">
      <Group justify="space-between" align="end">
        <Group gap="xs">
          {me.customer === undefined ? (
            <Select
              size="xs"
              label={r('field.customer')}
              data={choices}
              value={customer}
              searchable
              allowDeselect={false}
              onChange={(value) => show({ customer: value })}
            />
          ) : null}
          <TextInput
            type="date"
            size="xs"
            label={r('field.date')}
            max={today}
            defaultValue={date}
            onChange={({ target }) => show({ date: target.value || undefined })}
          />
        </Group>
        <Group gap="xs">
          {(me.can('report.export') ? (['xlsx', 'csv', 'json'] as const) : []).map((format) => (
            <Button
              key={format}
              component="a"
              href={`/exports/training.${format}?${new URLSearchParams({ ...filter, lang })}`}
              size="xs"
              variant="default"
            >
              {s(`export.${format}`)}
            </Button>
          ))}
        </Group>
      </Group>
      {data ? <Grid standings={data.items} /> : error ? <Failed error={error} /> : <Loading />}
    </Stack>
  );
};
