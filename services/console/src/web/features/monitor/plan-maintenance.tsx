import { type ButtonProps, Text } from '@mantine/core';
import { monitorPages } from '@perennial/features/monitor/messages';
import { api } from '../../api/client.ts';
import { useMessages } from '../../i18n/hooks.ts';
import { bind } from '../../parts/form/bind.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import type { Field } from '../../parts/form/fields.ts';

export const PlanMaintenance = ({ site, ...button }: { site: string } & ButtonProps) => {
  const s = useMessages(monitorPages);
  const fields: Field[] = [
    { kind: 'instant', name: 'from', label: s('maintenanceFrom'), half: true },
    { kind: 'instant', name: 'to', label: s('maintenanceTo'), half: true },
  ];
  return (
    <DialogButton
      {...button}
      label={s('planMaintenance')}
      intro={<Text size="sm">{s('planMaintenanceIntro')}</Text>}
      form={bind(fields, undefined)}
      send={({ from, to }) =>
        api.post('/v1/sites/{id}/maintenance', {
          params: { id: site },
          body: { from: `${from}`, to: `${to}` },
        })
      }
      changes={[]}
    />
  );
};
