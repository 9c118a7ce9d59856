/** One run of a site's collectors. The API words its findings in the reader's language. */
import { Code, Group, Stack, Text } from '@mantine/core';
import type { CollectorRun } from '@perennial/client/client';
import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import { collectorMessages } from '@perennial/features/prevention/collector/messages';
import { IconAlertTriangle, IconCircleCheck, IconHelpCircle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';

const looks = {
  finding: [IconAlertTriangle, 'red'],
  gap: [IconHelpCircle, 'gray'],
  normal: [IconCircleCheck, 'teal'],
} as const;

const Line = ({
  look,
  text,
  detail,
}: {
  look: keyof typeof looks;
  text: string;
  detail?: string | undefined;
}) => {
  const [Icon, color] = looks[look];
  return (
    <Group gap={6} wrap="nowrap" align="flex-start">
      <Icon size={18} stroke={1.75} color={`var(--mantine-color-${color}-text)`} aria-hidden />
      <Stack gap={0} flex={1} miw={0} translate="no">
        <Text size="sm" fw={look === 'finding' ? 600 : undefined}>
          {text}
        </Text>
        {detail ? (
          <Text size="xs" c="dimmed" lineClamp={2}>
            {detail}
          </Text>
        ) : null}
      </Stack>
    </Group>
  );
};

export const Findings = ({ run: { findings, gaps, normal } }: { run: CollectorRun }) => (
  <Stack gap={6}>
    {findings.map(({ text, detail }, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: two logs can have the same finding, and a line has no state
      <Line key={i} look="finding" text={text} detail={detail} />
    ))}
    {gaps.map(({ reason, text }) => (
      <Line key={reason} look="gap" text={text} />
    ))}
    {normal ? <Line look="normal" text={normal} /> : null}
  </Stack>
);

type Props = { no: string; run: CollectorRun };

const Outputs = ({ no, run: { id, endedAt } }: Props) => {
  const c = useMessages(collectorMessages);
  const { data, error } = useQuery({
    queryKey: ['collector-output', no, id, endedAt, useLocale()],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}/evidence/{id}/output', { params: { no, id }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return data.items.map((output) => (
    <Stack key={output.id} gap={2}>
      <Text size="xs" fw={600}>
        {c(`kind.${output.kind}`)}
      </Text>
      <Code block tabIndex={0} mah={240} fz="xs" translate="no" style={{ whiteSpace: 'pre-wrap' }}>
        {output.text}
      </Code>
    </Stack>
  ));
};

export const RawOutput = ({ no, run }: Props) => {
  const c = useMessages(collectorMessages);
  const [isOpen, setOpen] = useState(false);
  if (run.output === 'none') return null;
  if (run.output === 'expired')
    return (
      <Text size="xs" c="dimmed">
        {c('expired', { days: collectorLimits.outputDays })}
      </Text>
    );
  return (
    <Fold label={c('output')} onToggle={setOpen}>
      {isOpen ? <Outputs no={no} run={run} /> : null}
    </Fold>
  );
};
