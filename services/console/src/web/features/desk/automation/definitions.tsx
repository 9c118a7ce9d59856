/** The list and the editor that request types and rules share. */

import { Alert, Badge, Group, Stack, Text } from '@mantine/core';
import { staleRules } from '@perennial/domain/desk/ticket-rule/match';
import { automationPages } from '@perennial/features/desk/automation/messages';
import type { UseQueryResult } from '@tanstack/react-query';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { postDynamicForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { bind, type Json } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { requestTypesQuery, rulesQuery } from './queries.ts';

export const TabHead = ({ intro, children }: { intro: string; children: ReactNode }) => (
  <Group justify="space-between" gap="xs">
    <Text size="sm" c="dimmed" flex="1 1 260px">
      {intro}
    </Text>
    {children}
  </Group>
);

type Definition = { no: string; name: string; active: boolean };

type EditorProps = { path: 'request-types' | 'ticket-rules'; fields: readonly Field[]; add: string };

const EditButton = ({ path, fields, add, stored }: EditorProps & { stored?: Definition }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const all: Field[] = [
    { kind: 'line', name: 'name', label: t('common.name') },
    ...fields,
    { kind: 'flag', name: 'active', label: s('enabled'), initially: 'true', optional: true },
  ];
  const send = ({ no: _, ...body }: Json, _key: string, ifMatch: string): Promise<unknown> =>
    stored
      ? postDynamicForm(`/v1/${path}/{no}/replace`, {
          params: { no: stored.no },
          ifMatch,
          body: { ...body, reason: t('savedReply.edited') },
        })
      : postDynamicForm(`/v1/${path}`, { body });
  return (
    <DialogButton
      label={stored ? t('savedReply.edit') : add}
      submit={t('savedReply.save')}
      variant={stored ? 'default' : 'filled'}
      form={bind(all, stored)}
      send={send}
      edits={stored && `${path === 'request-types' ? 'request-type' : 'ticket-rule'}/${stored.no}`}
      changes={[path]}
    />
  );
};

type Props<D> = EditorProps & {
  query: UseQueryResult<D[]>;
  columns: readonly Column<D>[];
  intro: string;
  none: string;
  how: string;
};

const StaleRules = () => {
  const s = useMessages(automationPages);
  const { data: rules } = useQuery(rulesQuery);
  const { data: types } = useQuery(requestTypesQuery);
  if (!rules || !types) return null;
  return staleRules(rules, types).map((stale) => (
    <Alert key={stale.rule} color="orange">
      {s('rule.stale', stale)}
    </Alert>
  ));
};

export const Definitions = <D extends Definition>({
  query,
  columns,
  intro,
  none,
  how,
  ...editor
}: Props<D>) => {
  const t = useT();
  const s = useMessages(automationPages);
  const mayWrite = useMe().can('automation.write');
  const nameCell = ({ name, active }: D): ReactNode => (
    <Group gap="xs">
      <Text size="sm" fw={550} c={active ? undefined : 'dimmed'} translate="no">
        {name}
      </Text>
      {active ? null : (
        <Badge size="sm" variant="light" color="gray">
          {s('disabled')}
        </Badge>
      )}
    </Group>
  );
  const edit: Column<D> = [s('manage'), (stored) => <EditButton {...editor} stored={stored} />];
  return (
    <Stack>
      <TabHead intro={intro}>{mayWrite ? <EditButton {...editor} /> : null}</TabHead>
      <StaleRules />
      <DataTable
        query={{ data: query.data && { items: query.data }, error: query.error, refetch: query.refetch }}
        keyOf={({ no }) => no}
        columns={[[t('common.name'), nameCell], ...columns, ...(mayWrite ? [edit] : [])]}
        none={none}
        how={how}
      />
    </Stack>
  );
};
