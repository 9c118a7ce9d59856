/** SLA attainment by month, module and group. */

import { Group, Progress, Select, SimpleGrid, Text } from '@mantine/core';
import { ticketFigureText } from '@perennial/compose/coverage';
import { gapsText } from '@perennial/compose/unmeasured';
import { type Cut, cuts, type Kept as KeptRow } from '@perennial/domain/contracts/attainment/rules';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import { keptBy } from '@perennial/domain/contracts/quarterly-report/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale } from '../../../i18n/hooks.ts';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { percent, useReportT } from './format.ts';
import { keptQuery, type Quarterly } from './queries.ts';

const registerOf = { customer: 'customers', module: 'modules', group: 'groups' } as const;

type TableProps = { by: Cut; kept: readonly KeptRow[]; coverageOf: (key: string) => Coverage | undefined };

const Table = ({ by, kept, coverageOf }: TableProps) => {
  const locale = useLocale();
  const tReport = useReportT();
  const nameOf = useNameOf();
  const nameIn = (key: string): string => {
    if (key === '') return tReport('noGroup');
    return by === 'level' || by === 'month' ? key : (nameOf(registerOf[by], key) ?? key);
  };
  return (
    <Rows
      headings={[tReport(`attainmentBy.${by}`), tReport('met'), tReport('share'), tReport('rate')]}
      none={tReport('noTargets')}
      minWidth={280}
      rows={kept.map(({ key, due, met, pct }) => ({
        key,
        cells: [
          nameIn(key),
          `${met}/${due}`,
          <Progress key="bar" value={pct ?? 0} aria-label={`${nameIn(key)}: ${percent(pct ?? 0)}`} />,
          ticketFigureText(percent(pct ?? 0), { value: pct, coverage: coverageOf(key) }, 'percent', locale),
        ],
      }))}
    />
  );
};

export const Kept = ({ report: { kept, unmeasured } }: { report: Quarterly['report'] }) =>
  kept && kept.month.length > 0 ? (
    <SimpleGrid cols={{ base: 1, md: 2, xl: 3 }} spacing="xl">
      {keptBy
        .filter((by) => by !== 'level')
        .map((by) => (
          <Table key={by} by={by} kept={kept[by]} coverageOf={() => unmeasured?.coverage} />
        ))}
    </SimpleGrid>
  ) : null;

const { useSearch, useNavigate } = getRouteApi('/reports');

/** SLA attainment across all customers and contracts. */
export const KeptByAll = ({ period }: { period: string }) => {
  const tReport = useReportT();
  const search = useSearch();
  const navigate = useNavigate();
  const by = cuts.find((one) => one === search.by) ?? 'customer';
  const { data, error, refetch } = useQuery(keptQuery({ period, by }));
  const note = gapsText(data?.gaps, useLocale());
  return (
    <Section title={tReport('allContracts')}>
      <Group>
        <Select
          size="xs"
          w={160}
          allowDeselect={false}
          aria-label={tReport('allContracts')}
          value={by}
          data={cuts.map((one) => ({ value: one, label: tReport(`attainmentBy.${one}`) }))}
          onChange={(next) => void navigate({ search: { ...search, ...(next ? { by: next } : {}) } })}
        />
      </Group>
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {note ? <Text size="sm">{note}</Text> : null}
      {data && (data.total || !note) ? (
        <Table
          by={by}
          kept={data.rows}
          coverageOf={(key) => (by === 'customer' ? data.gaps?.[key] : undefined)}
        />
      ) : null}
      {data || error ? null : <Loading />}
    </Section>
  );
};
