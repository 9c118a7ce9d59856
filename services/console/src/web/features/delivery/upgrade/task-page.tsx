/** A site's manual steps: the page that their mails and inbox items open. */

import { Alert, Anchor, Badge, Button, Code, CopyButton, Stack, Text } from '@mantine/core';
import type { ManualTask, SiteTasks } from '@perennial/client/client';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link, useParams } from '@tanstack/react-router';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { flowColors } from '../../../parts/run-colors.ts';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { tasksQuery } from './queries.ts';
import { Reports } from './reports.tsx';
import { codeStyle, TaskForm, wrapped } from './task-form.tsx';

const Instruction = ({ task: { instruction, query, kind } }: { task: ManualTask }) => {
  const [m, localized] = [useMessages(manualStepMessages), useLocalized()];
  return (
    <>
      {instruction ? (
        <Text translate="no" style={wrapped}>
          {localized(instruction)}
        </Text>
      ) : null}
      {kind === 'copy' ? <Alert color="orange">{m('copyHint')}</Alert> : null}
      {query ? (
        <>
          <Code block translate="no" style={codeStyle}>
            {query}
          </Code>
          <CopyButton value={query}>
            {({ copied, copy }) => (
              <Button variant="default" size="xs" w="fit-content" onClick={copy}>
                {m(copied ? 'copied' : 'copyQuery')}
              </Button>
            )}
          </CopyButton>
        </>
      ) : null}
    </>
  );
};

type TaskProps = { of: SiteTasks; task: ManualTask; onDone: (next: SiteTasks) => void };

const OpenTask = ({ of, task, onDone }: TaskProps) => {
  const [t, m, localized, instant] = [useT(), useMessages(manualStepMessages), useLocalized(), useInstant()];
  const { title, role, dueAt, turnBackAt, isRecalled, mayReport } = task;
  return (
    <Section title={localized(title)} isName>
      {isRecalled ? <Alert color="red">{m('task-recalled')}</Alert> : null}
      <Instruction task={task} />
      <Stack gap={0} c="dimmed">
        <Text size="sm">{m('waiting', { role: t(`role.${role}`) })}</Text>
        <Text size="sm">{m('due', { time: instant(dueAt) })}</Text>
        {turnBackAt ? <Text size="sm">{m('turnBack', { time: instant(turnBackAt) })}</Text> : null}
      </Stack>
      {mayReport.includes('passed') ? (
        <TaskForm of={of} task={task} onDone={onDone} />
      ) : mayReport.length > 0 ? (
        <Fold label={m('giveUp')}>
          <TaskForm of={of} task={task} onDone={onDone} />
        </Fold>
      ) : (
        <Text size="sm">{m('otherRole')}</Text>
      )}
    </Section>
  );
};

export const TaskPage = () => {
  const { no, site } = useParams({ from: '/upgrades/$no/sites/$site' });
  const [t, m, localized] = [useT(), useMessages(manualStepMessages), useLocalized()];
  const client = useQueryClient();
  const query = tasksQuery(no, site);
  const { data, error, refetch } = useQuery(query);
  // A failed poll must not clear the form.
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const { siteName, state, direction, from, to, wave, task, correctable, reports } = data;
  const last = reports.at(-1);
  const onDone = (next: SiteTasks): void => {
    client.setQueryData(query.queryKey, next);
    window.scrollTo({ top: 0 });
  };
  return (
    <Stack maw={720}>
      <PageTitle title={siteName} own>
        <Badge variant="light" color={flowColors[state]} tt="none">
          {t(`siteState.${state}`)}
        </Badge>
      </PageTitle>
      <Text>
        <Anchor
          underline="always"
          renderRoot={(props) => <Link to="/upgrades/$no" params={{ no }} {...props} />}
        >
          {no}
        </Anchor>{' '}
        · {m('context', { direction, from, to })}
      </Text>
      {error ? <Failed error={error} retry={() => void refetch()} /> : null}
      {wave === 0 ? (
        <Alert color="blue" role="note">
          {m('rehearsal')}
        </Alert>
      ) : null}
      {last && task ? (
        <Text size="sm" c="dimmed" role="status">
          {m('recorded', { title: localized(last.title), name: last.reported.by.name })}
        </Text>
      ) : null}
      {task ? (
        <OpenTask key={task.number} of={data} task={task} onDone={onDone} />
      ) : (
        <Alert color={state === 'blocked' ? 'red' : 'gray'} role="status">
          {m(state === 'blocked' ? 'blocked' : 'nothing')}
        </Alert>
      )}
      {correctable
        .filter(({ mayReport }) => mayReport.includes('passed'))
        .map((one) => (
          <Fold key={one.number} label={m('correct', { title: localized(one.title) })}>
            <Instruction task={one} />
            <TaskForm of={data} task={one} isCorrection onDone={onDone} />
          </Fold>
        ))}
      <Reports of={data} />
    </Stack>
  );
};
