import { Alert, Badge, Grid, Group, List, Stack, Text, Timeline } from '@mantine/core';
import type { ProblemRecord } from '@perennial/client/client';
import { problemMessages, problemPages } from '@perennial/features/prevention/problem/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { ProblemState } from './parts.tsx';
import { Step } from './step.tsx';

const { useParams } = getRouteApi('/problems/$no');

type Props = { problem: ProblemRecord };

const Own = ({ children }: { children: string | undefined }) =>
  children ? (
    <Text span size="sm" translate="no" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
      {children}
    </Text>
  ) : null;

const None = ({ children }: { children: string }) => (
  <Text size="sm" c="dimmed">
    {children}
  </Text>
);

const Cause = ({ problem }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const { category, cause, statement } = problem;
  return (
    <Section title={p('rootCause')} actions={<Step problem={problem} name="cause" />}>
      {category ? <Badge variant="default">{p(`category.${category}`)}</Badge> : <None>{s('noCause')}</None>}
      <Own>{cause?.summary}</Own>
      {cause?.whys?.length ? (
        <List type="ordered" size="sm" spacing={4} aria-label={s('whys')}>
          {[...new Set(cause.whys)].map((why) => (
            <List.Item key={why}>
              <Own>{why}</Own>
            </List.Item>
          ))}
        </List>
      ) : null}
      <Facts
        rows={[
          ...[...Map.groupBy(cause?.factors ?? [], (factor) => factor.category)].map(
            ([of, factors]) =>
              [
                p(`category.${of}`),
                <Own key={of}>{factors.map(({ text }) => text).join('\n')}</Own>,
              ] as const,
          ),
          [p('statement'), statement && <Own key="statement">{statement}</Own>],
        ]}
      />
    </Section>
  );
};

const Incidents = ({ problem }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const nameOf = useNameOf();
  const steps = (['unlink', 'link'] as const).filter(
    (name) => name === 'link' || problem.incidents.length > 0,
  );
  return (
    <Section
      title={p('incidents')}
      actions={steps.map((name) => <Step key={name} problem={problem} name={name} />)}
    >
      <Rows
        headings={[s('ticket'), s('level'), s('name'), s('site')]}
        none={s('noIncidents')}
        minWidth={620}
        rows={problem.incidents.map(({ no, level, title, site }) => ({
          key: no,
          cells: [
            <SubjectLink key="no" type="ticket" id={no} />,
            level,
            <Own key="title">{title}</Own>,
            <Own key="site">{nameOf('sites', site)}</Own>,
          ],
        }))}
      />
    </Section>
  );
};

const Actions = ({ problem }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const nameOf = useNameOf();
  return (
    <Section title={p('actions')} actions={<Step problem={problem} name="action" />}>
      <Rows
        headings={[s('no'), s('kind'), s('what'), s('owner'), s('due'), s('state')]}
        none={s('noActions')}
        minWidth={700}
        rows={problem.actions.map(({ no, kind, what, owner, dueOn, state }) => ({
          key: no,
          cells: [
            <SubjectLink key="no" type="improvement" id={no} />,
            p(`action.${kind}`),
            <Own key="what">{what}</Own>,
            <Own key="owner">{nameOf('people', owner)}</Own>,
            dueOn,
            p(`actionState.${state}`),
          ],
        }))}
      />
    </Section>
  );
};

const Workaround = ({ problem }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const { workaround, knownError } = problem;
  return (
    <Section
      title={p('workaround')}
      actions={knownError ? null : <Step problem={problem} name="known-error" />}
    >
      {workaround || knownError ? <Own>{workaround}</Own> : <None>{s('noWorkaround')}</None>}
      {knownError ? (
        <Group gap="xs">
          <TextLink to="/knowledge/$no" params={{ no: knownError.no }} size="sm">
            {p('knownError')} {knownError.no}
          </TextLink>
          <Badge variant="default">{s(`article.${knownError.state}`)}</Badge>
        </Group>
      ) : null}
    </Section>
  );
};

const resultColors = { effective: 'teal', recurred: 'red', inconclusive: 'gray' };

const Effect = ({ problem: { checks, checkDueAt } }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const instant = useInstant();
  return (
    <Section title={p('effect')}>
      {checks.map(({ from, at, result, reason, recurrences }) => (
        <Stack key={at} gap={4}>
          <Badge variant="light" color={resultColors[result]}>
            {p(`result.${result}`)}
          </Badge>
          <Text size="xs" c="dimmed">
            <Instant at={from} /> – <Instant at={at} />
          </Text>
          <Text size="sm">{reason ? p(`reason.${reason}`) : recurrences.join(', ')}</Text>
        </Stack>
      ))}
      {checkDueAt ? <Text size="sm">{p('checkDue', { date: instant(checkDueAt) })}</Text> : null}
      {checks.length > 0 || checkDueAt ? null : <None>{s('noCheck')}</None>}
    </Section>
  );
};

const History = ({ problem }: Props) => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  return (
    <Section title={p('timeline')} actions={<Step problem={problem} name="note" />}>
      {problem.timeline.length === 0 ? <None>{s('noTimeline')}</None> : null}
      <Timeline bulletSize={10} lineWidth={1}>
        {problem.timeline.map(({ at, event, ticket, text }) => (
          <Timeline.Item key={[at, event, ticket, text].join()} mt={0} pb="xs">
            <Text size="xs" c="dimmed">
              <Instant at={at} /> · {ticket} {p(`event.${event}`)}
            </Text>
            <Own>{text}</Own>
          </Timeline.Item>
        ))}
      </Timeline>
    </Section>
  );
};

export const ProblemPage = () => {
  const s = useMessages(problemPages);
  const p = useMessages(problemMessages);
  const nameOf = useNameOf();
  const { no } = useParams();
  const { data: problem, error } = useQuery({
    queryKey: ['problems', no],
    queryFn: ({ signal }) => api.get('/v1/problems/{no}', { params: { no }, signal }),
    staleTime: 0,
  });
  if (!problem) return error ? <Failed error={error} /> : <Loading />;
  const { title, state, origin, owner, outcome, openedAt, checks } = problem;
  const actions = (
    <>
      {(['edit', 'dismiss', 'reopen'] as const).map((name) => (
        <Step key={name} problem={problem} name={name} />
      ))}
      {checks.at(-1)?.result === 'inconclusive' ? <Step problem={problem} name="close" /> : null}
      <Step problem={problem} name="accept" primary />
      <Step problem={problem} name="resolve" primary />
    </>
  );
  return (
    <Stack>
      <BackLink to="/problems">{s('title')}</BackLink>
      <PageTitle own title={`${no} ${title}`} actions={actions}>
        <ProblemState state={state} />
      </PageTitle>
      <Text size="sm" c="dimmed" mt={-8}>
        {origin ? `${p(`origin.${origin}`)} · ` : null}
        <Instant at={openedAt} />
        {owner ? <span translate="no"> · {nameOf('people', owner)}</span> : null}
      </Text>
      {outcome ? (
        <Alert color="gray">
          <Own>{outcome}</Own>
        </Alert>
      ) : null}
      <Grid>
        <Grid.Col span={{ base: 12, lg: 8 }}>
          <Stack>
            <Incidents problem={problem} />
            <Cause problem={problem} />
            <Workaround problem={problem} />
            <Actions problem={problem} />
            <Effect problem={problem} />
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 4 }}>
          <History problem={problem} />
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
