import { Badge } from '@mantine/core';
import type { HealthCheck } from '@perennial/client/client';
import { healthCheckMessages } from '@perennial/features/prevention/health-check/messages';
import { useMessages } from '../../../i18n/hooks.ts';

const colors = { running: 'blue', awaitingSignature: 'orange', sent: 'teal', rejected: 'gray' };

export const CheckState = ({ state }: Pick<HealthCheck, 'state'>) => {
  const r = useMessages(healthCheckMessages);
  return (
    <Badge variant="light" color={colors[state]}>
      {r(`state.${state}`)}
    </Badge>
  );
};
