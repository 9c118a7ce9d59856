/** A contract's versions, newest first. */

import { Stack, Text } from '@mantine/core';
import { noReason } from '@perennial/domain/platform/reason/optional';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Failed } from '../../../parts/state.tsx';

/** A version stores only its author's id, and an API key's id is a UUID. */
const keyId = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

export const Versions = ({ id }: { id: string }) => {
  const [t, nameOf, instant] = [useT(), useNameOf(), useInstant()];
  const { data, error } = useQuery({
    queryKey: ['contract', id, 'versions'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/versions', { params: { id }, signal }),
  });
  if (error) return <Failed error={error} />;
  return (
    <Stack gap="xs">
      {data?.items.toReversed().map(({ version, effectiveFrom, actor, reason }) => (
        <div key={version}>
          <Text size="sm">{t('contract.versionFrom', { version, time: instant(effectiveFrom) })}</Text>
          <Text size="xs" c="dimmed">
            {[nameOf('people', actor)?.replace(keyId, t('timeline.api')), reason !== noReason && reason]
              .filter(Boolean)
              .join(' · ')}
          </Text>
        </div>
      ))}
    </Stack>
  );
};
