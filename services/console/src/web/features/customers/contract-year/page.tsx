/** One contract year. The vendor and the customer see the same page. */

import { Anchor, Button, Drawer, Group, Select, Stack, Text } from '@mantine/core';
import type { ContractYear } from '@perennial/client/client';
import { contractYearPages } from '@perennial/features/customers/contract-year/messages';
import { isPending } from '@perennial/features/customers/contract-year/rules';
import { evidencedServices } from '@perennial/features/customers/contract-year/rules/relevant';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { localTitle } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { localDateOf } from '../../../api/user-time.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Figures } from '../../../parts/figures.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Details, StartButton, useOwnerName } from './details.tsx';
import { Legend, type Selection, YearGrid } from './grid.tsx';
import { lookOf, StateBadge, YearBadge } from './parts.tsx';

const { useParams, useSearch, useNavigate } = getRouteApi('/contract-years/$id');

type Props = { year: ContractYear; onOpen: (selection: Selection) => void };

const Pending = ({ year, onOpen }: Props) => {
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const nameOf = useNameOf();
  const ownerName = useOwnerName(year);
  const pending = year.services
    .flatMap(({ service, obligations }) => obligations.filter(isPending).map((one) => ({ ...one, service })))
    .sort((a, b) => a.dueOn.localeCompare(b.dueOn));
  return (
    <Section title={s('pending')}>
      <Rows
        headings={[y('due'), y('obligation'), y('state'), y('owner')]}
        none={s('nothingPending')}
        rows={pending.map((one) => ({
          key: one.id,
          cells: [
            one.dueOn,
            <Anchor
              key="kind"
              component="button"
              size="sm"
              ta="start"
              aria-haspopup="dialog"
              onClick={() => onOpen(one)}
            >
              {y(`kind.${one.kind}`)} <span translate="no">{nameOf('sites', one.site)}</span>
            </Anchor>,
            <StateBadge key="state" look={lookOf(one)} />,
            <Group key="owner" justify="space-between">
              <span translate="no">{ownerName(one)}</span>
              <StartButton year={year} obligation={one} />
            </Group>,
          ],
        }))}
      />
    </Section>
  );
};

const OtherYears = ({ year: { id, contract } }: Pick<Props, 'year'>) => {
  const s = useMessages(contractYearPages);
  const navigate = useNavigate();
  const { data } = useQuery({
    queryKey: ['contract-years', 'of', contract],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/contract-years', { query: { contract, state: 'all', ...page }, signal }),
      ),
    }),
  });
  const ids = [...new Set([id, ...(data?.items.map((one) => one.id) ?? [])])].sort();
  return ids.length < 2 ? null : (
    <Select
      size="xs"
      w={90}
      aria-label={s('year')}
      allowDeselect={false}
      data={ids.map((value) => ({ value, label: value.slice(-4) }))}
      value={id}
      onChange={(value) => void navigate({ params: { id: value ?? id } })}
    />
  );
};

export const YearPage = () => {
  const t = useT();
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const locale = useLocale();
  const nameOf = useNameOf();
  const me = useMe();
  const [{ id }, search, navigate] = [useParams(), useSearch(), useNavigate()];
  const { data: year, error } = useQuery({
    queryKey: ['contract-years', id],
    queryFn: ({ signal }) => api.get('/v1/contract-years/{id}', { params: { id }, signal }),
    staleTime: 0,
  });
  if (!year) return error ? <Failed error={error} /> : <Loading />;
  const { contract, customer, from, to, summary, services, months, demoUntil } = year;
  const show = (shown: typeof search): void =>
    void navigate({ search: shown, replace: true, resetScroll: false });
  const onOpen = ({ service, month }: Selection): void =>
    show({ service, month: month === undefined ? undefined : months[month]?.from });
  const row = services.find(({ service }) => service === search.service);
  const month = months.find((one) => one.from === search.month);
  const close = t('common.close');
  const { done, total } = evidencedServices(services);
  return (
    <Stack>
      {me.customer === undefined ? <BackLink to="/contract-years">{s('title')}</BackLink> : null}
      <PageTitle
        own
        title={localTitle(year, locale) ?? nameOf('contracts', contract) ?? contract}
        actions={
          <>
            <OtherYears year={year} />
            {me.can('fee.read') ? (
              <>
                <ButtonLink to="/annual-reviews/$id" params={{ id }} size="xs" variant="default">
                  {y('kind.annual-review')}
                </ButtonLink>
                <ButtonLink
                  to="/statements/$id"
                  params={{ id: contract }}
                  search={{ period: `${from}..${to}` }}
                  size="xs"
                  variant="default"
                >
                  {t('common.statement')}
                </ButtonLink>
              </>
            ) : null}
            {me.can('contract-year.export') ? (
              <Button
                component="a"
                href={`/v1/contract-years/${id}/export?lang=${locale}`}
                size="xs"
                variant="default"
              >
                {t('common.yearBundle')}
              </Button>
            ) : null}
            <ButtonLink to="/problems" size="xs" variant="default">
              {s('problems')}
            </ButtonLink>
            <ButtonLink to="/contracts/$id" params={{ id: contract }} size="xs" variant="default">
              {s('viewContract')}
            </ButtonLink>
          </>
        }
      >
        <YearBadge year={year} />
      </PageTitle>
      <Text size="sm" c="dimmed" mt={-8}>
        <span translate="no">{nameOf('customers', customer)}</span> · {from} – {to}
        {demoUntil ? ` · ${s('demoNote', { date: localDateOf(demoUntil) })}` : null}
      </Text>
      <Figures
        figures={[
          [s('servicesEvidenced'), total === undefined ? done : s('done', { done, total })],
          [y('state.done'), summary.done],
          [y('state.open'), summary.open],
          [y('state.untracked'), summary.untracked],
          year.closedAt ? [y('state.missed'), summary.missed] : [y('state.overdue'), summary.overdue],
        ]}
      />
      <Section title={s('grid')} actions={<Legend year={year} />}>
        <YearGrid year={year} onOpen={onOpen} />
      </Section>
      <Pending year={year} onOpen={onOpen} />
      <Drawer
        opened={row !== undefined}
        position="right"
        closeButtonProps={{ 'aria-label': close }}
        title={
          row &&
          [t(`service.${row.service}`), month && `${month.from} – ${month.to}`].filter(Boolean).join(' · ')
        }
        onClose={() => show({})}
      >
        {row ? <Details year={year} row={row} month={month && months.indexOf(month)} /> : null}
      </Drawer>
    </Stack>
  );
};
