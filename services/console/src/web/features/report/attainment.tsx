/** SLA attainment by month, module and group. */
import { Group, Progress, Select, SimpleGrid } from '@mantine/core';
import { type Cut, cuts, type Kept as KeptRow } from '@perennial/domain/attainment/rules';
import { keptBy } from '@perennial/domain/quarterly-report/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../api/directory.ts';
import { Rows, Section } from '../../parts/report-table.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { percent, useReportT } from './format.ts';
import { keptQuery, type Quarterly } from './queries.ts';

const registerOf = { customer: 'customers', module: 'modules', group: 'groups' } as const;

const Table = ({ by, kept }: { by: Cut; kept: readonly KeptRow[] }) => {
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
          percent(pct ?? 0),
        ],
      }))}
    />
  );
};

export const Kept = ({ report: { kept } }: { report: Quarterly['report'] }) =>
  kept && kept.month.length > 0 ? (
    <SimpleGrid cols={{ base: 1, md: 2, xl: 3 }} spacing="xl">
      {keptBy
        .filter((by) => by !== 'level')
        .map((by) => (
          <Table key={by} by={by} kept={kept[by]} />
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
      {data ? <Table by={by} kept={data.rows} /> : error ? null : <Loading />}
    </Section>
  );
};
