/** Quarantined rows, which can be fixed or excluded. */

import { Badge, Button, Card, Group, Select, Stack, Table, Text } from '@mantine/core';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import { explainRejection } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { given } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { PagedList } from '../../../parts/paged-list.tsx';
import { Empty } from '../../../parts/state.tsx';
import { fixForm, textIn } from './fix-form.ts';
import { type MigrationProgress, type QuarantinedRow, useHeldRows, useMigrationCommand } from './queries.ts';

const nameOfRow = ({ table, chunk, ordinal }: QuarantinedRow) => ({ table, chunk, ordinal });

const HeldRow = ({ no, row }: { no: string; row: QuarantinedRow }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const { can } = useMe();
  const give = useMigrationCommand(no);
  const [open, setOpen] = useState<'fix' | 'waive'>();
  const close = (): void => setOpen(undefined);
  const [still, setStill] = useState<string>();
  const name = row.place ? d('explain.sheetRow', row.place) : row.id;
  const columns = new Set(row.reasons.map(({ column }) => column));
  return (
    <Card withBorder padding="sm" component="article" aria-label={name}>
      <Group justify="space-between">
        <Group gap="xs">
          <Text size="sm" fw={600}>
            {name}
          </Text>
          <Badge size="sm" variant="light" color={row.state === 'open' ? 'orange' : 'gray'} tt="none">
            {t(`quarantineState.${row.state}`)}
          </Badge>
        </Group>
        {row.state === 'open' ? (
          <Group gap="xs">
            {can('migration.fix') ? (
              <Button size="xs" variant="default" onClick={() => setOpen('fix')}>
                {t('quarantine.fix')}
              </Button>
            ) : null}
            {can('migration.waive') ? (
              <Button size="xs" variant="default" onClick={() => setOpen('waive')}>
                {t('quarantine.waive')}
              </Button>
            ) : null}
          </Group>
        ) : null}
      </Group>
      {row.reasons.map(({ rule, column, message }) => (
        <Text key={`${rule} ${column}`} size="sm" c="red">
          {explainRejection(d, { rule, column, message })}
        </Text>
      ))}
      {row.settled ? (
        <Text size="sm">
          {nameOf('people', row.settled.by)}: {row.settled.why}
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
        title={`${open ? t(`quarantine.${open}`) : ''} ${name}`}
        size="lg"
      >
        {still ? (
          <Text size="sm" c="red" role="alert" mb="sm">
            {t('quarantine.stillInvalid', { rules: still })}
          </Text>
        ) : null}
        {open === 'fix' ? (
          <FieldsForm
            form={fixForm(row, t('common.reason'))}
            button={t('quarantine.fix')}
            send={(body, key) => give('quarantine/fix', { row: nameOfRow(row), ...body }, key)}
            onDone={(result) =>
              'rejections' in result && result.rejections
                ? setStill(result.rejections.map((one) => explainRejection(d, one)).join(' '))
                : close()
            }
            onBack={close}
          />
        ) : null}
        {open === 'waive' ? (
          <FieldsForm
            form={{
              fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
              bodyOf: (values) => given(values, 'reason'),
            }}
            button={t('quarantine.waive')}
            send={(body, key) => give('quarantine/waive', { rows: [nameOfRow(row)], ...body }, key)}
            onDone={close}
            onBack={close}
          />
        ) : null}
      </Dialog>
    </Card>
  );
};

const { useSearch, useNavigate } = getRouteApi('/migrations/$no');

export const HeldRows = ({ no, tables }: { no: string; tables: MigrationProgress['tables'] }) => {
  const t = useT();
  const search = useSearch();
  const navigate = useNavigate();
  const { table, held: state } = search;
  const query = useHeldRows(no, { ...(table && { table }), ...(state && { state }) });
  const choose = (name: 'table' | 'held', value: string | null): void => {
    const { [name]: _, ...rest } = search;
    void navigate({ search: value === null ? rest : { ...rest, [name]: value }, replace: true });
  };
  return (
    <Stack>
      <Group gap="xs">
        <Select
          size="xs"
          aria-label={t('common.allTables')}
          placeholder={t('common.allTables')}
          clearable
          value={table ?? null}
          data={tables.filter(({ quarantined }) => quarantined > 0).map(({ name }) => name)}
          onChange={(value) => choose('table', value)}
        />
        <Select
          size="xs"
          aria-label={t('common.allStates')}
          placeholder={t('common.allStates')}
          clearable
          value={state ?? null}
          data={heldRowStates.map((one) => ({ value: one, label: t(`quarantineState.${one}`) }))}
          onChange={(value) => choose('held', value)}
        />
      </Group>
      <PagedList
        query={query}
        empty={<Empty title={t('quarantine.empty')}>{t('quarantine.emptyHint')}</Empty>}
      >
        {(rows) => rows.map((row) => <HeldRow key={row.id} no={no} row={row} />)}
      </PagedList>
    </Stack>
  );
};
