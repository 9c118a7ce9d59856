import { Alert, Badge, Button, Code, Group, Paper, SimpleGrid, Stack, Text } from '@mantine/core';
import type { SiteAssessment } from '@perennial/client/client';
import {
  assessmentMessages,
  assessmentPages,
  figureText,
} from '@perennial/features/prevention/assessment/messages';
import {
  type Finding,
  figuresOf,
  paybackMonths,
  siteFigures,
} from '@perennial/features/prevention/assessment/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, background, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section as Part, Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { SignerCheck } from '../../../parts/signer-check.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { changes, Decide, EditFinding, EditSummary, edit, noFields, RateTopic } from './forms.tsx';
import { StateBadge } from './shared.tsx';

const colors = {
  good: 'teal',
  fair: 'yellow',
  poor: 'red',
  notApplicable: 'gray',
  low: 'gray',
  medium: 'yellow',
  high: 'red',
};
const written = {
  size: 'sm',
  translate: 'no',
  style: { whiteSpace: 'pre-line', overflowWrap: 'anywhere' },
} as const;

type Props = { of: SiteAssessment; isDraft: boolean };

const Amounts = ({ of, currency }: { of: Pick<Finding, 'cost' | 'annualBenefit'>; currency: string }) => {
  const r = useMessages(assessmentMessages);
  const money = useMoney();
  const n = paybackMonths(of);
  const amounts = [
    [r('cost'), money(of.cost, currency)],
    [r('annualBenefit'), money(of.annualBenefit, currency)],
    [r('payback'), n === null ? '–' : r('months', { n })],
  ];
  return (
    <Group gap="xl" style={{ rowGap: 4 }}>
      {amounts.map(([label, value]) => (
        <div key={label}>
          <Text size="xs" c="dimmed">
            {label}
          </Text>
          <Text fw={600}>{value}</Text>
        </div>
      ))}
    </Group>
  );
};

const Findings = ({ of, isDraft }: Props) => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const { can } = useMe();
  const isDelivered = of.state === 'delivered';
  return (
    <Part title={r('findings')} actions={isDraft ? <EditFinding of={of} /> : null}>
      {of.findings.length === 0 ? (
        <Text size="sm" c="dimmed">
          {r('noFindings')}
        </Text>
      ) : null}
      {[...of.findings.entries()].map(([index, { decision, ...finding }]) => (
        <Paper key={index} withBorder p="md">
          <Stack gap="xs">
            <Group justify="space-between" gap="xs">
              <Group gap="xs">
                <Text fw={600} translate="no">{`${index + 1}. ${finding.title}`}</Text>
                <Badge variant="light" color={colors[finding.risk]}>
                  {r(`risk.${finding.risk}`)}
                </Badge>
                {isDelivered ? (
                  <Badge
                    variant="light"
                    color={decision?.verdict === 'accepted' ? 'teal' : decision ? 'gray' : 'blue'}
                  >
                    {r(`verdict.${decision?.verdict ?? 'open'}`)}
                  </Badge>
                ) : null}
              </Group>
              <Group gap="xs">
                {isDraft ? <EditFinding of={of} index={index} /> : null}
                {isDelivered && can('assessment.decide') ? <Decide of={of} index={index} /> : null}
              </Group>
            </Group>
            <Text {...written}>{finding.observation}</Text>
            <Stack gap="xs" p="sm" bg="var(--surface)" bdrs="md">
              <Text {...written} fw={550}>
                {finding.recommendation}
              </Text>
              <Amounts of={finding} currency={of.currency} />
              <Text {...written} size="xs" c="dimmed">
                {finding.assumptions}
              </Text>
            </Stack>
            {decision ? (
              <Text size="sm" c="dimmed">
                {[
                  nameOf('people', decision.by),
                  instant(decision.at),
                  decision.reason,
                  decision.action && s('action'),
                ]
                  .filter(Boolean)
                  .join(' · ')}{' '}
                {decision.action ? <SubjectLink type="improvement" id={decision.action} /> : null}
              </Text>
            ) : null}
          </Stack>
        </Paper>
      ))}
    </Part>
  );
};

const Topics = ({ of, isDraft }: Props) => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const refresh = (
    <DialogButton
      label={s('refresh')}
      intro={s('refresh.about')}
      form={noFields}
      changes={changes}
      edits={`assessment/${of.no}`}
      send={(_body, _key, ifMatch) => edit(of, { refresh: true }, ifMatch)}
    />
  );
  return (
    <Section title={r('topics')} actions={isDraft ? refresh : null}>
      <Rows
        none={''}
        minWidth={720}
        headings={[r('topic'), r('figures'), r('rating')]}
        rows={of.topics.map((topic) => ({
          key: topic.id,
          cells: [
            <Stack key="topic" gap={0} maw={400}>
              <Text size="sm" fw={550}>
                {r(`topic.${topic.id}`)}
              </Text>
              <Text size="xs" c="dimmed">
                {r(`question.${topic.id}`)}
              </Text>
            </Stack>,
            figuresOf(topic.id).map((id) => (
              <Group key={id} justify="space-between" w={240} gap="xs">
                <Text size="sm" c="dimmed">
                  {r(`figure.${id}`)}
                </Text>
                {figureText(r, siteFigures[id], of.figures[id] ?? null)}
              </Group>
            )),
            <Stack key="rating" gap={4} maw={320}>
              <Group gap="xs">
                {topic.rating ? (
                  <Badge variant="light" color={colors[topic.rating]}>
                    {r(`rating.${topic.rating}`)}
                  </Badge>
                ) : null}
                {isDraft ? <RateTopic of={of} topic={topic} /> : null}
              </Group>
              {topic.note ? <Text {...written}>{topic.note}</Text> : null}
            </Stack>,
          ],
        }))}
      />
    </Section>
  );
};

export const AssessmentPage = () => {
  const s = useMessages(assessmentPages);
  const r = useMessages(assessmentMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const { can } = useMe();
  const lang = useLocale() === 'zh-CN' ? 'zh-CN' : 'en';
  const params = getRouteApi('/assessments/$no').useParams();
  const { data: of, error } = useQuery({
    queryKey: ['assessments', params.no],
    queryFn: ({ signal }) => api.get('/v1/assessments/{no}', { params, signal, headers: background }),
    refetchInterval: ({ state }) => state.data?.state === 'awaitingSignature' && 2_000,
    staleTime: 0,
  });
  if (!of) return error ? <Failed error={error} /> : <Loading />;
  const { no, state, approval, signature, hash } = of;
  const isDraft = state === 'draft' && can('assessment.write');
  const actions = (
    <>
      <Button
        component="a"
        href={`/exports/assessment.pdf?${new URLSearchParams({ no, lang })}`}
        size="xs"
        variant="default"
      >
        {s('pdf')}
      </Button>
      {isDraft ? (
        <>
          <DialogButton
            label={s('withdraw')}
            changes={changes}
            form={bind([{ kind: 'text', name: 'reason', label: s('reason') }], undefined)}
            send={(body) => postForm('/v1/assessments/{no}/withdraw', { params, body })}
          />
          <DialogButton
            variant="filled"
            label={s('submit')}
            intro={
              <>
                {s('submit.about')}
                <SignerCheck policy="engineer" />
              </>
            }
            changes={changes}
            form={noFields}
            send={(body) => postForm('/v1/assessments/{no}/submit', { params, body })}
          />
        </>
      ) : null}
      {state === 'awaitingSignature' && approval ? (
        <ButtonLink size="xs" to="/approvals/$no" params={{ no: approval }}>
          {s('sign')}
        </ButtonLink>
      ) : null}
    </>
  );
  return (
    <Stack maw={1100}>
      <BackLink to="/prevention" search={{ tab: 'assessments' }}>
        {s('list')}
      </BackLink>
      <PageTitle title={`${r(`kind.${of.kind}`)} ${no}`} actions={actions}>
        <StateBadge state={state} />
      </PageTitle>
      {of.rejection && state === 'draft' ? (
        <Alert color="orange">{s('rejected', { reason: of.rejection })}</Alert>
      ) : null}
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        <Section title={r('summary')} actions={isDraft ? <EditSummary of={of} /> : null}>
          {of.summary ? (
            <Text {...written}>{of.summary}</Text>
          ) : (
            <Text size="sm" c="dimmed">
              {s('noSummary')}
            </Text>
          )}
          {of.findings.length > 0 ? <Amounts of={of.totals} currency={of.currency} /> : null}
        </Section>
        <Paper withBorder px="md" py="xs">
          <Facts
            rows={[
              [
                r('site'),
                <span key="site" translate="no">
                  {of.siteName}
                </span>,
              ],
              [r('contract'), <SubjectLink key="contract" type="contract" id={of.contract} />],
              [r('period'), `${instant(of.from)} – ${instant(of.to)}`],
              [s('assessor'), nameOf('people', of.assessor)],
              [r('signedBy'), signature && `${signature.name} · ${instant(signature.at)}`],
              [r('hash'), hash && <Code key="hash">{hash}</Code>],
            ]}
          />
        </Paper>
      </SimpleGrid>
      <Topics of={of} isDraft={isDraft} />
      <Findings of={of} isDraft={isDraft} />
    </Stack>
  );
};
