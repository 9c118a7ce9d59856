/** The tests and deviations of a pack, as cards that fit a phone. */
import { Anchor, Badge, Group, Pagination, Paper, SegmentedControl, Stack, Text } from '@mantine/core';
import type { RevalidationRun } from '@perennial/client/client';
import {
  packMessages,
  packPages,
  performerText,
  placeText,
} from '@perennial/features/quality/revalidation/messages';
import { validationMessages } from '@perennial/messages/quality/validation';
import { type ReactNode, useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { type Props, RecordOutcome, RepeatProbes, ReportResult, type Test } from './forms.tsx';

const written = {
  size: 'sm',
  translate: 'no',
  style: { whiteSpace: 'pre-line', overflowWrap: 'anywhere' },
} as const;
const colors = { passed: 'teal', failed: 'red', inconclusive: 'yellow', missing: 'gray' };
const pageSize = 25;

const Run = ({ no, run }: { no: string; run: RevalidationRun }) => {
  const [r, v] = [useMessages(packMessages), useMessages(validationMessages)];
  const [instant, localized] = [useInstant(), useLocalized()];
  const about = [
    performerText(r, run),
    instant(run.at),
    placeText(r, run.place),
    run.isOutdated && r('outdated'),
  ];
  return (
    <Stack gap={2} p="xs" bg="var(--surface)" bdrs="md">
      <Text {...written}>{r('labelled', { label: v(run.verdict), text: localized(run.observed) })}</Text>
      <Text {...written} size="xs" c="dimmed">
        {about.filter(Boolean).join(' · ')}
      </Text>
      {run.files?.map(({ sha256, name }) => (
        <Anchor key={sha256} {...written} href={`/v1/revalidations/${no}/attachments/${sha256}`} download>
          {name}
        </Anchor>
      ))}
    </Stack>
  );
};

const Card = ({
  title,
  badges,
  action,
  children,
}: { title: string } & Record<'badges' | 'action' | 'children', ReactNode>) => (
  <Paper component="article" aria-label={title} withBorder p="sm">
    <Stack gap={6}>
      <Group justify="space-between" gap="xs">
        <Group gap="xs">
          <Text {...written} fw={600}>
            {title}
          </Text>
          {badges}
        </Group>
        {action}
      </Group>
      {children}
    </Stack>
  </Paper>
);

const TestCard = ({ of, test }: Props & { test: Test }) => {
  const [t, r, s, v] = [
    useT(),
    useMessages(packMessages),
    useMessages(packPages),
    useMessages(validationMessages),
  ];
  const localized = useLocalized();
  const { id, title, risk, role, result, method, expected, writes, runs } = test;
  return (
    <Card
      title={`${id} ${localized(title)}`}
      action={test.mayReport ? <ReportResult of={of} test={test} /> : null}
      badges={
        <>
          <Badge variant="light" tt="none" color={colors[result]}>
            {v(result)}
          </Badge>
          <Badge variant="default" tt="none">
            {r('labelled', { label: r('risk'), text: r(`risk.${risk}`) })}
          </Badge>
          {role && (test.kind === 'manual' || of.isInstalled) && result !== 'passed' ? (
            <Badge variant="default" tt="none">
              {r('labelled', { label: r('performer'), text: t(`role.${role}`) })}
            </Badge>
          ) : null}
        </>
      }
    >
      {writes && result !== 'passed' ? (
        <Text size="sm" fw={600}>
          {s('testSystem.required', { version: of.version })}
        </Text>
      ) : null}
      <Text {...written}>{localized(method)}</Text>
      <Text {...written} c="dimmed">
        {r('labelled', { label: v('expected'), text: localized(expected) })}
        {test.criterion && test.role ? ` (${localized(test.criterion)})` : null}
      </Text>
      {runs.map((run) => (
        <Run key={`${run.at} ${run.place.name}`} no={of.no} run={run} />
      ))}
    </Card>
  );
};

export const Tests = ({ of }: Props) => {
  const s = useMessages(packPages);
  const { can } = useMe();
  const open = of.tests.filter(({ result }) => result !== 'passed');
  const [{ filter, page }, setView] = useState({ filter: open.length > 0 ? 'open' : 'all', page: 1 });
  const found = filter === 'open' ? open : of.tests;
  const pages = Math.ceil(found.length / pageSize);
  const shown = Math.max(1, Math.min(page, pages));
  const actions = (
    <>
      {of.mayRepeat && !of.repeatAt && can('revalidation.write') ? <RepeatProbes of={of} /> : null}
      <SegmentedControl
        size="xs"
        aria-label={s('tests')}
        value={filter}
        onChange={(chosen) => setView({ filter: chosen, page: 1 })}
        data={[
          { value: 'open', label: s('filter.open', { count: open.length }) },
          { value: 'all', label: s('filter.all', { count: of.tests.length }) },
        ]}
      />
    </>
  );
  return (
    <Section title={s('tests')} actions={actions}>
      {found.length === 0 && of.tests.length > 0 ? <Text size="sm">{s('allPassed')}</Text> : null}
      {found.slice((shown - 1) * pageSize, shown * pageSize).map((test) => (
        <TestCard key={test.id} of={of} test={test} />
      ))}
      <Pagination
        size="sm"
        hideWithOnePage
        withControls={false}
        total={pages}
        value={shown}
        onChange={(next) => setView({ filter, page: next })}
      />
    </Section>
  );
};

export const Deviations = ({ of }: Props) => {
  const [r, v] = [useMessages(packMessages), useMessages(validationMessages)];
  const [instant, localized] = [useInstant(), useLocalized()];
  const mayWrite = useMe().can('revalidation.write') && of.state !== 'planned' && of.state !== 'cancelled';
  const open = of.deviations.filter(({ isOpen }) => isOpen).map(({ id }) => id);
  if (of.deviations.length === 0) return null;
  return (
    <Section
      title={v('deviations')}
      actions={mayWrite && open.length > 1 ? <RecordOutcome of={of} deviations={open} /> : null}
    >
      {of.deviations.map(({ id, no, test = '', title, run, since, isOpen, outcomes }) => (
        <Card
          key={id}
          title={`${no} ${test} ${localized(title)}`}
          action={mayWrite ? <RecordOutcome of={of} deviations={[id]} /> : null}
          badges={
            <>
              <Badge
                variant="light"
                tt="none"
                color={since === 'passed' || since === 'reinstalled' ? 'teal' : 'red'}
              >
                {r(`since.${since}`)}
              </Badge>
              {isOpen ? (
                <Badge variant="light" tt="none" color="yellow">
                  {v('noOutcome')}
                </Badge>
              ) : null}
            </>
          }
        >
          <Run no={of.no} run={run} />
          {outcomes.map(({ text, by, at }) => (
            <Text key={at} {...written}>
              {[text, by.name, instant(at)].join(' · ')}
            </Text>
          ))}
        </Card>
      ))}
    </Section>
  );
};
