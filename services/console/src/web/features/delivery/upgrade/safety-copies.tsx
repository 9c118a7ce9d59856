/** Where the data is that a site's rollbacks replaced. */
import { Alert, Code, List, Stack, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import type { SiteUpgrade } from './queries.ts';

export const SafetyCopies = ({ site: { safetyCopies = [] } }: { site: SiteUpgrade }) => {
  const d = useMessages(deliveryMessages);
  const t = useT();
  const instant = useInstant();
  return safetyCopies.map(({ at, location, caveats }) => (
    <Alert key={at} color={location ? undefined : 'red'} role="note" title={t('upgradeStep.site.copy')}>
      <Stack gap="xs" style={{ overflowWrap: 'anywhere' }}>
        <Text size="sm">
          {d(location ? 'safetyCopy.saved' : 'safetyCopy.none', { time: instant(at) })}{' '}
          {location ? <Code>{location}</Code> : null}
        </Text>
        {caveats.length > 0 ? (
          <List size="sm">
            {caveats.map((caveat) => (
              <List.Item key={caveat}>{caveat}</List.Item>
            ))}
          </List>
        ) : null}
      </Stack>
    </Alert>
  ));
};
