/** The default list of each record type, one tab per type. */
import { Anchor, Group, Select, Stack, Tabs } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { idOf, isStandard, type RecordType, statesOf } from '@perennial/domain/platform/record/define';
import { allRecordTypes } from '@perennial/features/record-types';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed } from '../../../parts/state.tsx';
import { AddRecord } from './forms.tsx';
import { type Shown, useRecords } from './queries.ts';
import { StateBadge, useLabel, useText } from './values.tsx';

const route = getRouteApi('/records');

const RecordList = ({ type }: { type: RecordType }) => {
  const t = useT();
  const label = useLabel();
  const text = useText(type);
  const { can } = useMe();
  const navigate = route.useNavigate();
  const search = route.useSearch();
  const states = isStandard(type) ? statesOf(type) : [];
  const state = states.find((one) => one === search.state);
  const query = useRecords(type, state);
  const link = (record: Shown) => (
    <Anchor
      component={Link}
      to={`/records/${type.path}/${idOf(type, record)}`}
      size="sm"
      textWrap="nowrap"
      translate="no"
      data-row
    >
      {idOf(type, record)}
    </Anchor>
  );
  const columns: Column<Shown>[] = [
    [t(type.idField === 'no' ? 'common.number' : 'common.id'), link],
    ...Object.entries(type.fields)
      .filter(([, { optional }]) => !optional)
      .map(
        ([name]): Column<Shown> => [
          label(type, `field.${name}`),
          (record) => <span translate="no">{text(record, name)}</span>,
        ],
      ),
  ];
  if (isStandard(type))
    columns.push([t('common.state'), (record) => <StateBadge key="state" type={type} record={record} />]);
  return (
    <Stack>
      {isStandard(type) ? (
        <Group justify="space-between">
          <Select
            size="xs"
            aria-label={t('common.state')}
            placeholder={t('common.allStates')}
            data={states.map((value) => ({ value, label: label(type, `state.${value}`) }))}
            value={state ?? null}
            onChange={(value) => void navigate({ search: { type: type.path, state: value ?? undefined } })}
          />
          {can(type.permissions.write) ? <AddRecord type={type} /> : null}
        </Group>
      ) : null}
      <DataTable
        query={query}
        keyOf={(record) => idOf(type, record)}
        columns={columns}
        none={t('record.empty')}
      />
    </Stack>
  );
};

export const RecordsPage = () => {
  const t = useT();
  const label = useLabel();
  const { can } = useMe();
  const navigate = route.useNavigate();
  const search = route.useSearch();
  const types = allRecordTypes
    .map(([, type]) => type)
    .filter(({ listed, permissions }) => listed && can(permissions.read));
  const shown = types.find(({ path }) => path === search.type) ?? types[0];
  if (!shown) return <Failed error={new ApiError(403, undefined)} />;
  return (
    <Stack>
      <PageTitle title={t('page.records')} />
      <Tabs value={shown.path} onChange={(type) => void navigate({ search: { type: type ?? undefined } })}>
        <Tabs.List mb="md">
          {types.map((type) => (
            <Tabs.Tab key={type.path} value={type.path}>
              {label(type, 'plural')}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        <Tabs.Panel value={shown.path}>
          <RecordList type={shown} />
        </Tabs.Panel>
      </Tabs>
    </Stack>
  );
};
