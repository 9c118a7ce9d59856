import { Alert, Badge, Button, Code, Stack, Text } from '@mantine/core';
import {
  healthCheckMessages,
  healthCheckPages,
  itemName,
  resultText,
} from '@perennial/features/prevention/health-check/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, background } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Prerequisites } from '../../customers/readiness/index.ts';
import { CheckSetStatus } from '../check-set/index.ts';
import { CheckState } from './badge.tsx';
import { FollowUp } from './follow-up.tsx';

const { useParams } = getRouteApi('/health-checks/$no');
const colors = { passed: 'teal', failed: 'red', inconclusive: 'gray' };
const pollMs: Record<string, number> = { running: 1_500, awaitingSignature: 5_000 };

export const HealthCheckPage = () => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const [locale, nameOf, instant, { can, customer }] = [useLocale(), useNameOf(), useInstant(), useMe()];
  const { no } = useParams();
  const { data: check, error } = useQuery({
    queryKey: ['health-checks', no],
    queryFn: ({ signal }) =>
      api.get('/v1/health-checks/{no}', { params: { no }, signal, headers: background }),
    refetchInterval: ({ state }) => pollMs[state.data?.state ?? ''] ?? false,
    staleTime: 0,
  });
  if (!check) return error ? <Failed error={error} /> : <Loading />;
  const { state, approval, signature, results, hash } = check;
  const files = ['pdf', 'html', 'json'].map((format) => (
    <Button
      key={format}
      component="a"
      href={`/exports/health-check.${format}?${new URLSearchParams({ no, lang: locale })}`}
      size="xs"
      variant="default"
      translate="no"
    >
      {format.toUpperCase()}
    </Button>
  ));
  return (
    <Stack maw={1100}>
      <PageTitle
        title={`${r('title')} ${no}`}
        actions={
          <>
            {hash && can('report.export') ? files : null}
            {state === 'awaitingSignature' && approval && can('health-check.write') ? (
              <ButtonLink size="xs" to="/approvals/$no" params={{ no: approval }}>
                {s('sign')}
              </ButtonLink>
            ) : null}
          </>
        }
      >
        <CheckState state={state} />
      </PageTitle>
      {state === 'running' ? (
        <Alert role="status">{s('progress', { done: results.length, total: check.sites.length })}</Alert>
      ) : null}
      {state === 'rejected' ? (
        <Alert color="orange">{s('rejectedBecause', { reason: signature?.reason ?? '' })}</Alert>
      ) : null}
      <Facts
        rows={[
          [r('customer'), nameOf('customers', check.customer)],
          [r('contract'), <SubjectLink key="contract" type="contract" id={check.contract} />],
          [r('period'), `${instant(check.from)} – ${instant(check.openedAt)}`],
          [r('signer'), signature && `${signature.name} · ${instant(signature.at)}`],
          [r('hash'), hash && <Code key="hash">{hash}</Code>],
        ]}
      />
      {results.map(({ site, name, items }) => (
        <Section key={site} title={name} isName>
          {customer === undefined ? <CheckSetStatus site={site} /> : null}
          {items.some(({ note }) => note === 'noConnection') ? (
            <Prerequisites service="health-check" sites={[site]} />
          ) : null}
          <Rows
            headings={[r('item'), r('outcome'), r('observed'), r('actions')]}
            none=""
            minWidth={720}
            rows={items.map((item) => ({
              key: item.id,
              cells: [
                <Text key="name" size="sm" miw={120}>
                  {itemName(item, locale)}
                </Text>,
                <Badge key="outcome" variant="light" color={colors[item.outcome]} miw="max-content">
                  {r(`outcome.${item.outcome}`)}
                </Badge>,
                <div key="observed">
                  {resultText(item, locale)}
                  <Text
                    size="xs"
                    c="dimmed"
                    translate="no"
                    style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}
                  >
                    {item.evidence.join('\n')}
                  </Text>
                </div>,
                <FollowUp
                  key="act"
                  check={check}
                  site={site}
                  item={item.id}
                  name={itemName(item, locale)}
                  isPassed={item.outcome === 'passed'}
                />,
              ],
            }))}
          />
        </Section>
      ))}
    </Stack>
  );
};
