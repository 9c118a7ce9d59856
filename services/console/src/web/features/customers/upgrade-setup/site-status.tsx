import { Anchor, Group, Stack, Text } from '@mantine/core';
import type { UpgradeSetup } from '@perennial/client/client';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { summarizeTest } from '@perennial/features/customers/upgrade-setup/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { TextLink } from '../../../parts/links.tsx';

type Props = { site: UpgradeSetup['sites'][number]; isFirstSetup: boolean };

/** A connected site. It is tested when its agent comes online, and before the first upgrade also when the page opens. */
export const SiteStatus = ({ site: { id, name, version, agentSilent }, isFirstSetup }: Props) => {
  const [u, explain] = [useMessages(upgradeSetupMessages), useExplain()];
  const canTest = useMe().can('site.test') && !agentSilent;
  const [wasSilent] = useState(agentSilent);
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ['site-test', id],
    queryFn: async () => summarizeTest((await api.post('/v1/sites/{id}/test', { params: { id } })).items),
    enabled: canTest && (isFirstSetup || wasSilent),
    staleTime: 'static',
    gcTime: 0,
  });
  const result = isFetching ? u('testing') : data && u('tested', data.counts);
  return (
    <Stack gap={2} mt={6} role="group" aria-label={name}>
      <Group gap="xs">
        <TextLink to="/sites/$id/connect" params={{ id }} size="sm">
          {`${name} · ${version}`}
        </TextLink>
        {canTest && !isFetching ? (
          <Anchor component="button" type="button" size="sm" py={2} onClick={() => void refetch()}>
            {u('test')}
          </Anchor>
        ) : null}
      </Group>
      <Text size="sm" role="status" fw={data?.counts.failed ? 600 : undefined}>
        {agentSilent ? u('awaitingAgent') : result}
      </Text>
      {error ? <Refusal error={error} /> : null}
      {data?.problems.map((item) => (
        <Text
          key={item.id}
          size="sm"
          c={item.outcome === 'warning' ? 'dimmed' : 'red'}
          style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}
        >
          {explain(item.evidence)}
        </Text>
      ))}
      {data?.counts.failed ? <Text size="sm">{u('fixAgent')}</Text> : null}
      {data?.hasUncovered && !data.counts.failed ? <Text size="sm">{u('coverHint')}</Text> : null}
    </Stack>
  );
};
