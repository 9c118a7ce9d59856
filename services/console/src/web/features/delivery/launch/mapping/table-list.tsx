/** Every table of the source, and what the plan does with it. */

import { Badge, Button, Checkbox, Group, TextInput } from '@mantine/core';
import { tablesRead } from '@perennial/domain/delivery/migration/check/reads';
import { missingStaging } from '@perennial/domain/delivery/migration/plan/staging';
import { queriedTables } from '@perennial/domain/delivery/migration/query/tables';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useMemo, useState } from 'react';
import { postDynamicForm, postForm } from '../../../../api/client.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { Rows, Section } from '../../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { joining } from '../joining.ts';
import {
  columnsOf,
  entriesOf,
  exclusionOf,
  type Pair,
  unusedColumns,
  type WrittenPlan,
  withoutEntries,
  withoutTable,
} from './tables.ts';

// It brings the texts of all findings with it.
const ExcludeRest = lazy(async () => ({ default: (await import('./exclude-rest.tsx')).ExcludeRest }));

const TableForm = lazy(async () => ({ default: (await import('./table-form.tsx')).TableForm }));

const pageSize = 20;
const colors = { mapped: 'teal', derived: 'teal', open: 'orange', unmapped: 'orange', excluded: 'gray' };

type Schemas = Record<'source' | 'target', SchemaInfo>;
type Line = Pick<Pair, 'from' | 'entry'> & { status: keyof typeof colors; n: number };

const introspect = (body: object) =>
  joining(body, (idempotencyKey) => postDynamicForm('/v1/migrations/introspect', { body, idempotencyKey }));

/** Tables that the run creates do not exist yet, so only the plan's check can describe them. */
const fetchSchemas = async (
  { source, target, createTarget }: WrittenPlan,
  plan: string,
): Promise<Schemas> => {
  const [from, to] = await Promise.all([
    introspect({ source }),
    createTarget
      ? joining(plan, (idempotencyKey) =>
          postForm('/v1/migrations/check', { body: { plan }, idempotencyKey }),
        ).then((check) => check.target)
      : introspect({ target }),
  ]);
  return { source: { ...from, tables: [...from.tables, ...(from.views ?? [])] }, target: to };
};

const linesOf = (plan: WrittenPlan, { source, target }: Schemas): Line[] => {
  const entries = Map.groupBy(entriesOf(plan), ({ from }) => from);
  const byName = new Map(target.tables.map((table) => [table.name, table]));
  const tables = entriesOf(plan);
  const read = new Set([
    ...queriedTables({ ...plan, tables }, source).keys(),
    ...tables.flatMap((one) => [...tablesRead(one)]),
  ]);
  return source.tables.flatMap((from): Line[] => {
    const own = entries.get(from.name);
    if (!own && read.has(from.name)) return [{ from, status: 'derived', n: 0 }];
    if (!own)
      return from.view
        ? []
        : [{ from, status: exclusionOf(plan, 'tables', from.name) ? 'excluded' : 'unmapped', n: 0 }];
    return own.map((entry) => {
      const to = byName.get(entry.to);
      if (!to) return { from, entry, status: 'unmapped', n: 0 };
      const pair = { plan, entry, from, to, sources: source.tables, targets: target.tables };
      const columns = columnsOf(pair);
      const unused = unusedColumns(pair, columns).length;
      return { from, entry, status: unused > 0 ? 'open' : 'mapped', n: unused || columns.length };
    });
  });
};

export const TableList = ({ text, onChange }: { text: string; onChange: (text: string) => void }) => {
  const [t, p] = [useT(), useMessages(planFormMessages)];
  const plan = useMemo(() => readYaml(text) as WrittenPlan, [text]);
  const { data, error, refetch } = useQuery({
    queryKey: ['migration-schemas', plan.source, plan.target, plan.createTarget],
    queryFn: () => fetchSchemas(plan, text),
    refetchOnWindowFocus: false,
    retry: false,
  });
  const [filter, setFilter] = useState('');
  const [onlyOpen, setOnlyOpen] = useState(false);
  const [limit, setLimit] = useState(pageSize);
  const [edited, setEdited] = useState<Pick<Line, 'from' | 'entry'>>();
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const close = (): void => setEdited(undefined);
  const save = (next: WrittenPlan): void => {
    onChange(editYaml(text, plan, { ...next, ...missingStaging(next) }));
    close();
  };
  const lines = linesOf(plan, data)
    .filter(({ status }) => !onlyOpen || status === 'open' || status === 'unmapped')
    .filter(({ from, entry }) =>
      `${from.name} ${entry?.to ?? ''}`.toLowerCase().includes(filter.trim().toLowerCase()),
    );
  const cellsOf = (line: Line) => {
    const { from, entry, status, n } = line;
    const table = from.name;
    const own = entriesOf(plan).filter((one) => one.from === table);
    const isFurther = entry !== undefined && entry.name !== own[0]?.name;
    const label = isFurther ? `${table} → ${entry.to}` : table;
    return [
      table,
      entry?.to ?? '–',
      <Badge key="status" variant="light" color={colors[status]} miw="max-content">
        {p(`status.${status}`, { n })}
      </Badge>,
      <Group key="actions" gap={4} wrap="nowrap">
        <Button
          size="compact-xs"
          variant="default"
          aria-label={p('mapTable', { table: label })}
          onClick={() => setEdited(line)}
        >
          {p('map')}
        </Button>
        {entry && !isFurther ? (
          <Button
            size="compact-xs"
            variant="default"
            aria-label={p('alsoIntoTable', { table })}
            onClick={() => setEdited({ from })}
          >
            {p('alsoInto')}
          </Button>
        ) : null}
        {isFurther ? (
          <Button
            size="compact-xs"
            variant="default"
            aria-label={p('removeEntry', { table: label })}
            onClick={() => save(withoutEntries(plan, [entry]))}
          >
            {p('remove')}
          </Button>
        ) : (
          <DialogButton
            size="compact-xs"
            label={p('exclude')}
            title={p('excludeTable', { table })}
            aria-label={p('excludeTable', { table })}
            submit={p('apply')}
            form={{
              fields: [
                {
                  kind: 'line',
                  name: 'reason',
                  label: t('common.reason'),
                  hint: p('excludeHint'),
                  initially: exclusionOf(plan, 'tables', table),
                },
              ],
              bodyOf: (values) => values,
            }}
            send={async ({ reason = '' }) => save(withoutTable(plan, from, reason.trim()))}
            changes={['launch']}
          />
        )}
      </Group>,
    ];
  };
  return (
    <Section
      title={p('mapping')}
      actions={
        <Group gap="sm">
          <Suspense>
            <ExcludeRest plan={plan} {...data} onDone={save} />
          </Suspense>
          <Checkbox
            size="xs"
            label={p('onlyOpen')}
            checked={onlyOpen}
            onChange={() => setOnlyOpen(!onlyOpen)}
          />
          <TextInput
            size="xs"
            type="search"
            aria-label={t('migrationTable.filter')}
            placeholder={t('migrationTable.filter')}
            value={filter}
            onChange={({ currentTarget }) => setFilter(currentTarget.value)}
          />
        </Group>
      }
    >
      <Rows
        headings={[p('sourceTable'), p('targetTable'), t('common.state'), t('common.actions')]}
        none={p('noTables')}
        rows={lines
          .slice(0, limit)
          .map((line, i) => ({ key: `${line.from.name} ${i}`, cells: cellsOf(line) }))}
      />
      {lines.length > limit ? (
        <Button size="xs" variant="default" w="fit-content" onClick={() => setLimit(limit + pageSize)}>
          {p('moreTables', { n: lines.length - limit })}
        </Button>
      ) : null}
      <Dialog
        opened={edited !== undefined}
        onClose={close}
        closeOnClickOutside={false}
        size={920}
        title={edited && p('mapTable', { table: edited.from.name })}
      >
        {edited ? (
          <Suspense fallback={<Loading />}>
            <TableForm
              from={edited.from}
              entry={edited.entry}
              plan={plan}
              sources={data.source.tables}
              targets={data.target.tables}
              onDone={save}
              onBack={close}
            />
          </Suspense>
        ) : null}
      </Dialog>
    </Section>
  );
};
