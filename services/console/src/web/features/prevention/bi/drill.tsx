/** The ERP rows behind a figure. */
import { Alert, Button, Drawer, Group, Pagination, Stack, Table, Text } from '@mantine/core';
import type { MetricFigure } from '@perennial/client/client';
import { biMessages, biPages, filtersText } from '@perennial/features/prevention/bi/messages';
import { type Days, dimensions, type Filters, metricOf } from '@perennial/features/prevention/bi/rules';
import { monthsOf } from '@perennial/features/prevention/bi/rules/period';
import { IconDownload, IconFilter } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { icon } from './messages.ts';
import { searchOf } from './queries.ts';

export type Picked = { figure: MetricFigure; label?: string | undefined };

type Props = {
  pick: Picked;
  of: Days & { site: string };
  onFilter?: ((filters: Filters) => void) | undefined;
};

const pageSize = 50;
const isNumber = (text: string): boolean => /^-?\d+(\.\d+)?$/.test(text);
/** Databases pad decimals with zeros. */
const cellText = (text: string): string => (/^-?\d+\.\d{4,}$/.test(text) ? text.replace(/\.?0+$/, '') : text);

const RowsOf = ({ pick: { figure, label }, of, onFilter }: Props) => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const [page, setPage] = useState(1);
  const { metric, by } = figure;
  const days = (by === 'month' && monthsOf(of).find(({ month }) => month === label)) || of;
  const picked: Filters = by === 'month' || label === undefined ? {} : { [by]: label };
  const filters = { ...figure.filters, ...picked };
  const asked = { site: of.site, metric, period: `${days.from}..${days.to}` };
  const { data, error } = useQuery({
    queryKey: ['bi', 'rows', asked, filters],
    queryFn: ({ signal }) => api.get('/v1/bi/rows', { query: { ...asked, ...filters }, signal }),
    retry: false,
    refetchOnWindowFocus: false,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { state, columns, rows, truncated } = data;
  const headingOf = (column: string): string => {
    if (column === 'numerator' || column === 'denominator' || column === 'day')
      return r(`${metric}.${column}`);
    const dimension = dimensions.find((one) => one === column);
    return dimension ? r(`by.${dimension}`) : column;
  };
  const shown = rows.map((cells, n) => ({ n, cells })).slice((page - 1) * pageSize, page * pageSize);
  const aligned = columns.map((name, i) => ({
    name,
    i,
    ta: rows.every((row) => isNumber(row[i] ?? '0')) ? ('end' as const) : undefined,
  }));
  const filtered = Object.keys(filters).length > 0 ? `&${searchOf(filters)}` : '';
  return (
    <Stack gap="sm">
      <Text size="sm" c="dimmed">
        {r(`${metric}.definition`)}
      </Text>
      <Group justify="space-between" gap="xs">
        <Text size="sm">
          {[
            metricOf(metric).asOf ? data.to : `${data.from} – ${data.to}`,
            filtersText(r, filters),
            !truncated && s('rowCount', { n: rows.length }),
          ]
            .filter(Boolean)
            .join(' · ')}
        </Text>
        <Group gap="xs">
          {onFilter && Object.keys(picked).length > 0 ? (
            <Button
              size="xs"
              variant="default"
              leftSection={<IconFilter {...icon} />}
              onClick={() => onFilter(picked)}
            >
              {s('filterByThis')}
            </Button>
          ) : null}
          {state === 'ok' && !truncated ? (
            <Button
              component="a"
              href={`/v1/bi/rows?${new URLSearchParams({ ...asked, format: 'csv' })}${filtered}`}
              size="xs"
              variant="default"
              leftSection={<IconDownload {...icon} />}
            >
              {s('format.csv')}
            </Button>
          ) : null}
        </Group>
      </Group>
      {truncated ? (
        <Alert color="yellow" py={6}>
          {r('rowsCut', { n: rows.length })}
        </Alert>
      ) : null}
      {state === 'ok' ? (
        <Table.ScrollContainer minWidth={640} scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}>
          <Table
            fz="sm"
            verticalSpacing={5}
            highlightOnHover
            translate="no"
            style={{ whiteSpace: 'nowrap', fontVariantNumeric: 'tabular-nums' }}
          >
            <Table.Thead>
              <Table.Tr>
                {aligned.map(({ name, i, ta }) => (
                  <Table.Th key={i} ta={ta}>
                    {headingOf(name)}
                  </Table.Th>
                ))}
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {shown.map(({ n, cells }) => (
                <Table.Tr key={n}>
                  {aligned.map(({ i, ta }) => (
                    <Table.Td key={i} ta={ta}>
                      {cellText(cells[i] ?? '–')}
                    </Table.Td>
                  ))}
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      ) : (
        <Alert color="gray">{r(`state.${state}`)}</Alert>
      )}
      <Pagination
        size="sm"
        total={Math.ceil(rows.length / pageSize)}
        value={page}
        onChange={setPage}
        withControls={false}
        hideWithOnePage
      />
    </Stack>
  );
};

export const Drill = ({
  pick,
  onClose,
  ...props
}: Omit<Props, 'pick'> & { pick: Picked | undefined; onClose: () => void }) => {
  const t = useT();
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  return (
    <Drawer
      opened={pick !== undefined}
      onClose={onClose}
      position={'right'}
      size={980}
      title={pick && s('rowsOf', { title: r(`${pick.figure.metric}.name`) })}
      closeButtonProps={{ 'aria-label': t('common.close') }}
    >
      {pick ? <RowsOf pick={pick} {...props} /> : null}
    </Drawer>
  );
};
