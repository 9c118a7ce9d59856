/** A submitted annual review, or the draft of a contract year. */

import { Alert, Badge, Button, Group, Stack, Tabs, Text } from '@mantine/core';
import type { AnnualReview } from '@perennial/client/client';
import { contractOfYear } from '@perennial/domain/contracts/obligation/rules';
import { annualMessages, annualReviewPages } from '@perennial/features/customers/annual-review/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { queries } from '../../../api/reporting.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Figures } from '../../../parts/figures.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Sections, Summary } from '../../../parts/printed.tsx';
import { ReportStanding } from '../../../parts/report-standing.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { contractQuery } from '../../contracts/contract/index.ts';
import { NextStep, Submit } from './actions.tsx';
import { WhatIfForm } from './what-if.tsx';

const route = getRouteApi('/annual-reviews/$id');
const colors = { good: 'teal', bad: 'red', open: 'gray' };

/** The approval is requested a moment after the step that needs it. */
const pollMs = (review: AnnualReview | undefined): number | false => {
  if (review?.state !== 'awaitingSignature' && review?.state !== 'accepting') return false;
  return (review.choice ?? review).approval ? 5_000 : 700;
};

const Submitted = ({ year }: { year: string }) => {
  const s = useMessages(annualReviewPages);
  const a = useMessages(annualMessages);
  const { data } = useQuery({
    queryKey: ['annual-reviews', 'of', year],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/annual-reviews', { query: { year, ...page }, signal }),
      ),
    }),
  });
  return data?.items.length ? (
    <Alert color="gray" title={s('submitted')}>
      <Group gap="md">
        {data.items.map(({ no, state }) => (
          <TextLink key={no} to="/annual-reviews/$id" params={{ id: no }} size="sm" underline="always">
            {no} · {a(`state.${state}`)}
          </TextLink>
        ))}
      </Group>
    </Alert>
  ) : null;
};

const Report = ({ no, year, review }: { no: string; year: string; review?: AnnualReview }) => {
  const s = useMessages(annualReviewPages);
  const a = useMessages(annualMessages);
  const lang = useLocale();
  const { can } = useMe();
  const [{ tab }, navigate] = [route.useSearch(), route.useNavigate()];
  const contract = useQuery(contractQuery(contractOfYear(year)));
  const printed = useQuery(queries.reports.annual.queryOptions({ no, lang }, { staleTime: 0 }));
  const error = printed.error ?? contract.error;
  if (!printed.data || !contract.data) return error ? <Failed error={error} /> : <Loading />;
  const { title, status, figures, facts, sections, proof } = printed.data;
  const files = ['pdf', 'json'].map((format) => (
    <Button
      key={format}
      component="a"
      href={`/exports/annual-review.${format}?${new URLSearchParams({ no, lang })}`}
      size="xs"
      variant="default"
      translate="no"
    >
      {format.toUpperCase()}
    </Button>
  ));
  const step = review ? (
    <NextStep review={review} />
  ) : (
    can('report.seal') && <Submit year={year} contract={contract.data} />
  );
  return (
    <Stack maw={1100}>
      <BackLink to="/contract-years/$id" params={{ id: year }}>
        {s('viewYear')}
      </BackLink>
      <PageTitle
        title={`${a('title')} ${review?.no ?? year.slice(-4)}`}
        actions={
          <>
            {can('report.export') ? files : null}
            {step}
          </>
        }
      >
        <Badge variant="light" color={colors[status.tone ?? 'open']} translate="no">
          {status.text}
        </Badge>
      </PageTitle>
      <Text size="sm" c="dimmed" mt={-8} translate="no">
        {[title, status.note].filter(Boolean).join(' · ')}
      </Text>
      {review?.remark ? <Alert color="orange">{s('remark', { reason: review.remark })}</Alert> : null}
      {review ? <ReportStanding contract={review.contract} report={no} /> : <Submitted year={year} />}
      <Tabs
        value={tab === 'what-if' ? tab : 'report'}
        onChange={(next) => void navigate({ search: { tab: next ?? undefined } })}
      >
        <Tabs.List mb="md">
          <Tabs.Tab value="report">{a('title')}</Tabs.Tab>
          <Tabs.Tab value="what-if">{s('whatIf')}</Tabs.Tab>
        </Tabs.List>
        <Tabs.Panel value="report">
          <Stack translate="no">
            <Figures figures={figures.map(({ label, value }) => [label, value])} />
            <Summary summary={printed.data.summary} />
            <Sections
              sections={[
                ...sections,
                { ...proof, appendix: true, blocks: [{ kind: 'facts', facts: [...facts, ...proof.facts] }] },
              ]}
            />
          </Stack>
        </Tabs.Panel>
        <Tabs.Panel value="what-if">
          <Stack maw={860}>
            <WhatIfForm year={year} contract={contract.data} />
          </Stack>
        </Tabs.Panel>
      </Tabs>
    </Stack>
  );
};

const Review = ({ no }: { no: string }) => {
  const { data: review, error } = useQuery({
    queryKey: ['annual-reviews', no],
    queryFn: ({ signal }) =>
      api.get('/v1/annual-reviews/{no}', { params: { no }, signal, headers: background }),
    refetchInterval: ({ state }) => pollMs(state.data),
    staleTime: 0,
  });
  if (!review) return error ? <Failed error={error} /> : <Loading />;
  return <Report key={review.state} no={no} year={review.year} review={review} />;
};

export const AnnualReviewPage = () => {
  const { id } = route.useParams();
  return contractOfYear(id) === id ? <Review no={id} /> : <Report no={id} year={id} />;
};
