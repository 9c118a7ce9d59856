import { Badge } from '@mantine/core';
import type { Customization } from '@perennial/client/client';
import { useHealthCheckT } from '../../i18n/health-check.ts';

const colors = {
  requested: 'blue',
  estimated: 'orange',
  approved: 'blue',
  delivered: 'orange',
  accepted: 'teal',
  withdrawn: 'gray',
};

export const CustomizationState = ({ state }: Pick<Customization, 'state'>) => {
  const [, r] = useHealthCheckT();
  return (
    <Badge variant="light" color={colors[state]} miw="max-content">
      {r(`customization.${state}`)}
    </Badge>
  );
};
