import { Badge } from '@mantine/core';
import type { HealthCheck } from '@perennial/client/client';
import { useHealthCheckT } from '../../i18n/health-check.ts';

const colors = { running: 'blue', awaitingSignature: 'orange', sent: 'teal', rejected: 'gray' };

export const CheckState = ({ state }: Pick<HealthCheck, 'state'>) => {
  const [, r] = useHealthCheckT();
  return (
    <Badge variant="light" color={colors[state]}>
      {r(`state.${state}`)}
    </Badge>
  );
};
