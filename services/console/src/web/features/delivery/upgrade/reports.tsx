/** What people have reported of a site's manual steps, with their files. */

import { Anchor, Badge, Group, Stack, Text } from '@mantine/core';
import { type ManualResult, pathOf, type SiteTasks } from '@perennial/client/client';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { useQuery } from '@tanstack/react-query';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { tasksQuery } from './queries.ts';
import { verdictColors } from './steps.tsx';
import { wrapped } from './task-form.tsx';

const Report = ({ of: { upgrade: no, site }, report }: { of: SiteTasks; report: ManualResult }) => {
  const [t, m, localized, instant] = [useT(), useMessages(manualStepMessages), useLocalized(), useInstant()];
  const {
    title,
    verdict,
    stage,
    at,
    evidence,
    reported: { by, files },
  } = report;
  return (
    <Stack gap={2} component="article">
      <Group gap="xs">
        <Text size="sm" fw={600} translate="no">
          {localized(title)}
        </Text>
        <Badge size="sm" variant="light" color={verdictColors[verdict]}>
          {t(`verdict.${verdict}`)}
        </Badge>
      </Group>
      <Text size="xs" c="dimmed">
        {t(`siteStage.${stage}`)} · {m('reportedBy', { name: by.name })} · {instant(at)}
      </Text>
      <Text size="sm" style={wrapped}>
        {evidence}
      </Text>
      {files.map(({ sha256, name }) => (
        <Anchor
          key={sha256}
          size="sm"
          translate="no"
          style={wrapped}
          href={pathOf('/v1/upgrades/{no}/sites/{site}/attachments/{sha256}', {
            params: { no, site, sha256 },
          })}
        >
          {name}
        </Anchor>
      ))}
    </Stack>
  );
};

export const Reports = ({ of }: { of: SiteTasks }) => {
  const m = useMessages(manualStepMessages);
  if (of.reports.length === 0) return null;
  return (
    <Section title={m('reports')}>
      {of.reports.toReversed().map((one) => (
        <Report key={`${one.id} ${one.at}`} of={of} report={one} />
      ))}
    </Section>
  );
};

export const ReportsAtSite = ({ no, site }: { no: string; site: string }) => {
  const { data, error } = useQuery({ ...tasksQuery(no, site), refetchInterval: false });
  if (error) return <Failed error={error} />;
  return data ? <Reports of={data} /> : null;
};
