import { Badge } from '@mantine/core';
import type { Customization } from '@perennial/client/client';
import { customizationMessages } from '@perennial/features/delivery/customization/messages';
import { useMessages } from '../../../i18n/hooks.ts';

const colors = {
  requested: 'blue',
  estimated: 'orange',
  approved: 'blue',
  delivered: 'orange',
  accepted: 'teal',
  withdrawn: 'gray',
};

export const CustomizationState = ({ state }: Pick<Customization, 'state'>) => {
  const r = useMessages(customizationMessages);
  return (
    <Badge variant="light" color={colors[state]} miw="max-content">
      {r(`customization.${state}`)}
    </Badge>
  );
};
