import { Alert, Anchor, Button, Stack } from '@mantine/core';
import { editionText, packMessages, packPages } from '@perennial/features/quality/revalidation/messages';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { reporting } from '../../../api/reporting.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Fold } from '../../../parts/fold.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Sections, Summary } from '../../../parts/printed.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { type Props, Submit } from './forms.tsx';
import { Standing } from './list.tsx';
import { Deviations, Tests } from './results.tsx';

const fileOf = (format: string, query: Record<string, string>): string =>
  `/exports/revalidation.${format}?${new URLSearchParams(query)}`;

const Actions = ({ of }: Props) => {
  const s = useMessages(packPages);
  const { can, customer } = useMe();
  const t = useT();
  const { no, state, editions } = of;
  const approval = editions.at(-1)?.approval;
  const files = [
    [s('pdf.zh-CN'), fileOf('pdf', { no, lang: 'zh-CN' })],
    [s('pdf.en'), fileOf('pdf', { no, lang: 'en' })],
    [s('matrix'), fileOf('xlsx', { no, lang: useLocale() })],
    [s('data'), fileOf('json', { no })],
  ];
  return (
    <>
      {files.map(([label, href]) => (
        <Button key={href} component="a" href={href} size="xs" variant="default">
          {label}
        </Button>
      ))}
      {state === 'open' && can('revalidation.write') ? <Submit of={of} /> : null}
      {state === 'awaitingSignature' && approval ? (
        <ButtonLink size="xs" to="/approvals/$no" params={{ no: approval }}>
          {customer === undefined ? t('common.viewApproval') : s('sign')}
        </ButtonLink>
      ) : null}
    </>
  );
};

const Notices = ({ of: { state, isStale, isInstalled, editions, repeatAt } }: Props) => {
  const s = useMessages(packPages);
  const r = useMessages(packMessages);
  const last = editions.at(-1);
  const notices = [
    state === 'planned' ? s('planned') : !isInstalled && state !== 'cancelled' && s('replaced'),
    isStale && s('stale'),
    repeatAt && s('repeating'),
    last?.ended && `${r('edition', { number: last.number })} · ${editionText(r, last, String)}`,
  ];
  return notices.flatMap((text) =>
    text ? (
      <Alert key={text} color="orange">
        {text}
      </Alert>
    ) : (
      []
    ),
  );
};

const Editions = ({ of: { no, editions } }: Props) => {
  const [r, s] = [useMessages(packMessages), useMessages(packPages)];
  const [instant, lang] = [useInstant(), useLocale()];
  return editions.length === 0 ? null : (
    <Section title={s('editions')}>
      {editions.map(({ number, ...edition }) => (
        <Anchor key={number} size="sm" href={fileOf('pdf', { no, lang, edition: String(number) })}>
          {`${r('edition', { number })} · ${editionText(r, edition, instant)}`}
        </Anchor>
      ))}
    </Section>
  );
};

const Content = ({ of }: Props) => {
  const [t, s, lang] = [useT(), useMessages(packPages), useLocale()];
  const { no, rev, siteName, version } = of;
  const [isUnfolded, setUnfolded] = useState(false);
  const { data: printed, error } = useQuery({
    queryKey: ['revalidation-document', no, rev, lang],
    queryFn: ({ signal }) => reporting.reports.revalidation.query({ no, lang }, { signal }),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  return (
    <Stack maw={1100}>
      <BackLink to="/revalidations">{t('page.revalidations')}</BackLink>
      <PageTitle own title={`${no} · ${siteName} ${version}`} actions={<Actions of={of} />}>
        <Standing of={of} />
      </PageTitle>
      <Notices of={of} />
      {error ? <Failed error={error} /> : <Summary summary={printed?.summary} />}
      <Deviations of={of} />
      <Tests of={of} />
      <Editions of={of} />
      <Fold label={s('whole')} onToggle={setUnfolded}>
        {isUnfolded && printed ? <Sections sections={printed.sections} /> : null}
      </Fold>
    </Stack>
  );
};

export const RevalidationPage = () => {
  const params = getRouteApi('/revalidations/$no').useParams();
  const { data, error } = useQuery({
    queryKey: ['revalidations', params.no],
    queryFn: ({ signal }) => api.get('/v1/revalidations/{no}', { params, signal, headers: background }),
    refetchInterval: ({ state }) => (state.data?.repeatAt || state.data?.isStale ? 2_000 : 10_000),
    staleTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return <Content key={data.no} of={data} />;
};
