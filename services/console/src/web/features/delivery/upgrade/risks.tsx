/** The findings that an upgrade continued with: who accepted each, when and why. */
import { Stack, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { useTitles } from './titles.ts';

export const UpgradeRisks = ({ no }: { no: string }) => {
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const instant = useInstant();
  const titles = useTitles(no);
  const explain = useExplain(titles);
  // Not under the upgrade's own key: that is refetched on every event, and this reads all sites.
  const { data, error } = useQuery({
    queryKey: ['upgrade-risks', no],
    queryFn: ({ signal }) => api.get('/v1/upgrades/{no}/risks', { params: { no }, signal }),
  });
  if (error) return <Failed error={error} />;
  if (!data?.items.length) return null;
  return (
    <Section title={d('risk.title')}>
      {data.items.map(({ site, finding, evidence, by, at, reason }) => (
        <Stack key={`${site} ${finding} ${at}`} gap={2} style={{ overflowWrap: 'anywhere' }}>
          <Text size="sm" fw={500}>
            {[nameOf('sites', site), titles.get(finding) ?? finding].filter(Boolean).join(' · ')}
          </Text>
          <Text size="sm">{explain(evidence)}</Text>
          <Text size="xs" c="dimmed">
            {d('risk.acceptedBecause', { name: nameOf('people', by) ?? by, time: instant(at), reason })}
          </Text>
        </Stack>
      ))}
    </Section>
  );
};
