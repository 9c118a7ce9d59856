/** Rows that a rule has held back: what they hold, why they stay behind, and their two ends: mended, or left out. */
import { Badge, Button, Card, Group, Select, Stack, Table, Text } from '@mantine/core';
import { heldRowStates } from '@perennial/domain/migration/row/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { Dialog } from '../../parts/dialog.tsx';
import { given } from '../../parts/form/fields.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { TextLink } from '../../parts/links.tsx';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useFinding } from '../../words/findings.ts';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useMe } from '../identity/me.ts';
import { fixForm, textIn } from './fix-form.ts';
import { type Held, heldQuery, type Progress, useMigrationCommand } from './queries.ts';

const said = words({
  none: ['没有此类隔离行', 'No such row is held back'],
  why: [
    '不符合规则的行不会写入新系统，并在此列出。',
    'Rows that break a rule are not written, and listed here.',
  ],
  fix: ['修正', 'Mend'],
  waive: ['放弃', 'Leave out'],
  reason: ['原因', 'Reason'],
  anyTable: ['全部表', 'Every table'],
  anyState: ['全部状态', 'Every state'],
  next: ['更多', 'More'],
  still: [(rules: string) => `仍不符合：${rules}`, (rules: string) => `Still held back: ${rules}`],
});

type Fixed = { kind: string; rejections?: { rule: string; message: string }[] };

const nameOfRow = ({ table, chunk, ordinal }: Held) => ({ table, chunk, ordinal });

const HeldRow = ({ no, row }: { no: string; row: Held }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const told = useFinding();
  const { can } = useMe();
  const give = useMigrationCommand(no);
  const [open, setOpen] = useState<'fix' | 'waive'>();
  const close = (): void => setOpen(undefined);
  const [still, setStill] = useState<string>();
  const columns = new Set(row.reasons.map(({ column }) => column));
  return (
    <Card withBorder padding="sm" component="article" aria-label={row.id}>
      <Group justify="space-between">
        <Group gap="xs">
          <Text size="sm" fw={600}>
            {row.id}
          </Text>
          <Badge size="sm" variant="light" color={row.state === 'open' ? 'orange' : 'gray'} tt="none">
            {nameOf('held', row.state)}
          </Badge>
        </Group>
        {row.state === 'open' ? (
          <Group gap="xs">
            {can('migration.fix') ? (
              <Button size="xs" variant="default" onClick={() => setOpen('fix')}>
                {w.fix}
              </Button>
            ) : null}
            {can('migration.waive') ? (
              <Button size="xs" variant="default" onClick={() => setOpen('waive')}>
                {w.waive}
              </Button>
            ) : null}
          </Group>
        ) : null}
      </Group>
      {row.reasons.map(({ rule, column, message }) => (
        <Text key={`${rule} ${column}`} size="sm" c="red">
          {[column, told(message)].filter(Boolean).join(': ')} ({rule})
        </Text>
      ))}
      {row.settled ? (
        <Text size="sm">
          {row.settled.by}: {row.settled.why}
        </Text>
      ) : null}
      <Table.ScrollContainer minWidth={200}>
        <Table fz="xs" verticalSpacing={2} translate="no">
          <Table.Thead>
            <Table.Tr>
              {Object.keys(row.decoded).map((column) => (
                <Table.Th key={column}>{column}</Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            <Table.Tr>
              {Object.entries(row.decoded).map(([column, value]) => (
                <Table.Td key={column} fw={columns.has(column) ? 700 : 400}>
                  {textIn(value) ?? <i>null</i>}
                </Table.Td>
              ))}
            </Table.Tr>
          </Table.Tbody>
        </Table>
      </Table.ScrollContainer>
      <Dialog
        opened={open !== undefined}
        onClose={close}
        title={`${open ? w[open] : ''} ${row.id}`}
        size="lg"
      >
        {still ? (
          <Text size="sm" c="red" role="alert" mb="sm">
            {w.still(still)}
          </Text>
        ) : null}
        {open === 'fix' ? (
          <FieldsForm
            form={fixForm(row, w.reason)}
            button={w.fix}
            send={(body, key) => give<Fixed>('quarantine/fix', { row: nameOfRow(row), ...body }, key)}
            onDone={({ rejections }) =>
              rejections ? setStill(rejections.map(({ message }) => told(message)).join('; ')) : close()
            }
            onBack={close}
          />
        ) : null}
        {open === 'waive' ? (
          <FieldsForm
            form={{
              fields: [{ kind: 'text', name: 'reason', label: w.reason }],
              bodyOf: (values) => given(values, 'reason'),
            }}
            button={w.waive}
            send={(body, key) => give<object>('quarantine/waive', { rows: [nameOfRow(row)], ...body }, key)}
            onDone={close}
            onBack={close}
          />
        ) : null}
      </Dialog>
    </Card>
  );
};

const { useSearch, useNavigate } = getRouteApi('/migrations/$no');

export const HeldRows = ({ no, tables }: { no: string; tables: Progress['tables'] }) => {
  const w = useWords(said);
  const nameOf = useNames();
  const search = useSearch();
  const navigate = useNavigate();
  const { table, held: state, cursor } = search;
  const { data, error, refetch } = useQuery(
    heldQuery(no, {
      ...(table ? { table } : {}),
      ...(state ? { state } : {}),
      ...(cursor ? { cursor } : {}),
    }),
  );
  const choose = (name: 'table' | 'held', value: string | null): void => {
    const { cursor: _, [name]: __, ...rest } = search;
    void navigate({ search: value === null ? rest : { ...rest, [name]: value }, replace: true });
  };
  return (
    <Stack>
      <Group gap="xs">
        <Select
          size="xs"
          aria-label={w.anyTable}
          placeholder={w.anyTable}
          clearable
          value={table ?? null}
          data={tables.filter(({ quarantined }) => quarantined > 0).map(({ name }) => name)}
          onChange={(value) => choose('table', value)}
        />
        <Select
          size="xs"
          aria-label={w.anyState}
          placeholder={w.anyState}
          clearable
          value={state ?? null}
          data={heldRowStates.map((one) => ({ value: one, label: nameOf('held', one) }))}
          onChange={(value) => choose('held', value)}
        />
      </Group>
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {!data && !error ? <Loading /> : null}
      {data?.items.length === 0 ? <Empty title={w.none}>{w.why}</Empty> : null}
      {data?.items.map((row) => (
        <HeldRow key={row.id} no={no} row={row} />
      ))}
      {data?.nextCursor ? (
        <TextLink
          to="/migrations/$no"
          params={{ no }}
          search={{ ...search, cursor: data.nextCursor }}
          size="sm"
        >
          {w.next}
        </TextLink>
      ) : null}
    </Stack>
  );
};
