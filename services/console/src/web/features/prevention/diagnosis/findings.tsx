import { Anchor, Code, Group, Stack, Text } from '@mantine/core';
import type { Diagnosis } from '@perennial/client/client';
import { diagnosisMessages } from '@perennial/features/prevention/diagnosis/messages';
import { IconCircleCheck, IconCircleX, IconHelpCircle } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';

export const verdictColors = { 'fault': 'red', 'no-fault': 'teal', 'inconclusive': 'yellow' } as const;

const looks = {
  pass: [IconCircleCheck, 'teal'],
  fail: [IconCircleX, 'red'],
  inconclusive: [IconHelpCircle, 'gray'],
} as const;

const Evidence = ({ text }: { text: string | undefined }) =>
  text ? (
    <Code
      block
      tabIndex={0}
      mah={120}
      fz="xs"
      translate="no"
      style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}
    >
      {text}
    </Code>
  ) : null;

/** The API gives a check's id and evidence to staff only. */
export const Findings = ({ diagnosis: { findings, failed } }: { diagnosis: Diagnosis }) => {
  const d = useMessages(diagnosisMessages);
  const locale = useLocale();
  return (
    <Stack gap={6}>
      {findings.map(({ kind, result, id, evidence, monitor, summary }, i) => {
        const [Icon, color] = looks[result];
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a result never changes
          <Stack key={i} gap={4}>
            <Group gap={6} wrap="nowrap">
              <Icon size={17} stroke={1.75} color={`var(--mantine-color-${color}-text)`} aria-hidden />
              <Text size="sm" flex={1}>
                {summary ? null : d(monitor ? 'kind.monitor' : `kind.${kind}`)}{' '}
                <span translate="no">{summary?.[locale] ?? monitor?.name ?? id}</span>
              </Text>
              {monitor?.ticket ? (
                <Anchor component={Link} to={`/tickets/${monitor.ticket}`} size="sm" underline="always">
                  {d('monitor.ticket', { no: monitor.ticket })}
                </Anchor>
              ) : null}
              <Text size="sm" c="dimmed">
                {d(`result.${result}`)}
              </Text>
            </Group>
            {result === 'pass' ? null : <Evidence text={evidence} />}
          </Stack>
        );
      })}
      <Evidence text={failed} />
    </Stack>
  );
};
