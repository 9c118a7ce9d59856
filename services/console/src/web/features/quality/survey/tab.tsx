/** A contract's surveys, with their response rate and trend. */
import { Badge, Group, Select, Stack, Text } from '@mantine/core';
import type { Survey } from '@perennial/client/client';
import { surveyMessages, surveyPages } from '@perennial/features/quality/survey/messages';
import { trainingMessages } from '@perennial/features/quality/training/messages';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { localDateOf } from '../../../api/user-time.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { TimeChart } from '../../../parts/chart/time-chart.tsx';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { useStart } from '../../../parts/form/start.ts';
import { TextLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { contractsQuery } from '../../contracts/contract/index.ts';
import { Figures, percent, score } from './figures.tsx';
import { SurveyActions } from './forms.tsx';

export const SurveyBadge = ({ state }: Pick<Survey, 'state'>) => (
  <Badge variant="light" color={state === 'open' ? 'blue' : 'gray'} miw="max-content">
    {useMessages(surveyMessages)(`state.${state}`)}
  </Badge>
);

const Trend = ({ contract }: { contract: string }) => {
  const s = useMessages(surveyPages);
  const v = useMessages(surveyMessages);
  const { data, error } = useQuery({
    queryKey: ['surveys', 'satisfaction', contract],
    queryFn: ({ signal }) => api.get('/v1/satisfaction', { query: { contract }, signal }),
    staleTime: 0,
  });
  if (!data?.surveys.length) return error ? <Failed error={error} /> : null;
  const line = (name: string, figure: 'satisfiedPct' | 'responsePct') => ({
    name,
    points: data.surveys.flatMap(({ openedAt, [figure]: value }) =>
      value === null ? [] : { at: Date.parse(openedAt), value },
    ),
  });
  const lines = [
    line(v('satisfied'), 'satisfiedPct'),
    { ...line(v('responseRate'), 'responsePct'), dashed: true },
  ];
  return (
    <>
      <Figures figures={data} change={data.change} />
      {data.surveys.length > 1 ? (
        <Section title={s('survey.trend')}>
          <TimeChart label={s('survey.trend')} lines={lines} format={percent} height={180} />
        </Section>
      ) : null}
    </>
  );
};

const List = ({ contract }: { contract: string }) => {
  const s = useMessages(surveyPages);
  const r = useMessages(trainingMessages);
  const v = useMessages(surveyMessages);
  const { can } = useMe();
  const query = useQuery({
    queryKey: ['surveys', 'list', contract],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) => api.get('/v1/surveys', { query: { contract, ...page }, signal })),
    }),
    staleTime: 0,
  });
  const results: Column<Survey>[] = [
    [
      v('responseRate'),
      ({ figures }) => figures && `${percent(figures.responsePct)} · ${v('responses', figures)}`,
    ],
    [v('mean'), ({ figures }) => score(figures?.mean)],
    [v('lowScores'), ({ figures }) => figures?.lowScores],
  ];
  return (
    <DataTable
      query={query}
      keyOf={({ no }) => no}
      none={s('surveys.none')}
      how={s(can('survey.write') ? 'surveys.how' : 'surveys.howCustomer')}
      columns={[
        [
          r('field.no'),
          ({ no, kind }) => (
            <TextLink to="/surveys/$no" params={{ no }} size="sm" data-row>
              {`${no} ${v(`title.${kind}`)}`}
            </TextLink>
          ),
        ],
        [s('survey.sent'), ({ openedAt }) => localDateOf(openedAt)],
        [r('field.state'), ({ state }) => <SurveyBadge state={state} />],
        ...(can('survey.results') ? results : []),
      ]}
    />
  );
};

export const SurveysTab = () => {
  const s = useMessages(surveyPages);
  const v = useMessages(surveyMessages);
  const { can } = useMe();
  const nameOf = useNameOf();
  const [chosen, choose] = useState(useStart().forContract ?? null);
  const { data: contracts, error } = useQuery(contractsQuery);
  const { data: plans } = useQuery({
    queryKey: ['surveys', 'plans'],
    queryFn: ({ signal }) => api.get('/v1/survey-plans', { signal }),
    enabled: can('survey.write'),
  });
  if (!contracts) return error ? <Failed error={error} /> : <Loading />;
  const contract = contracts.find(({ id }) => id === chosen) ?? contracts[0];
  if (!contract) return <Empty title={s('surveys.none')}>{s('surveys.noContract')}</Empty>;
  const plan = plans?.items.find(({ id }) => id === contract.id);
  return (
    <Stack>
      <Group justify="space-between">
        <Group>
          <Select
            size="xs"
            w={280}
            aria-label={s('contract')}
            searchable
            allowDeselect={false}
            data={contracts.map(({ id, customer }) => ({
              value: id,
              label: `${nameOf('customers', customer)} · ${nameOf('contracts', id)}`,
            }))}
            value={contract.id}
            onChange={choose}
          />
          {plans ? (
            <Text size="sm" c="dimmed">
              {plan?.next
                ? s('survey.next', { date: plan.next.date, title: v(`title.${plan.next.kind}`) })
                : s('survey.noNext')}
            </Text>
          ) : null}
        </Group>
        <Group gap="xs">{plans ? <SurveyActions contract={contract} plan={plan} /> : null}</Group>
      </Group>
      {can('survey.results') ? <Trend contract={contract.id} /> : null}
      <List contract={contract.id} />
    </Stack>
  );
};
