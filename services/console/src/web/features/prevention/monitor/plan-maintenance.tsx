import { type ButtonProps, Group, Text } from '@mantine/core';
import type { SiteStatus } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';

type Props = { site: string; replaces?: SiteStatus['plannedMaintenance'][number] } & ButtonProps;

export const PlanMaintenance = ({ site, replaces, ...button }: Props) => {
  const s = useMessages(monitorPages);
  const fields: Field[] = [
    { kind: 'instant', name: 'from', label: s('maintenanceFrom'), half: true },
    { kind: 'instant', name: 'to', label: s('maintenanceTo'), half: true },
  ];
  return (
    <DialogButton
      {...button}
      label={s(replaces ? 'moveMaintenance' : 'planMaintenance')}
      intro={<Text size="sm">{s('planMaintenanceIntro')}</Text>}
      form={bind(fields, replaces)}
      draftName={`${site}/${replaces?.from ?? ''}`}
      send={({ from, to }) =>
        api.post('/v1/sites/{id}/maintenance', {
          params: { id: site },
          body: { from: `${from}`, to: `${to}`, replaces },
        })
      }
      changes={[]}
    />
  );
};

/** Every single window, and the next maintenance if it is none of them. */
export const Maintenance = ({ site, plannedMaintenance: planned, nextMaintenance: next }: SiteStatus) => {
  const s = useMessages(monitorPages);
  const instant = useInstant();
  const { can } = useMe();
  const isListed = !next || planned.some(({ to }) => to === next.to);
  return (isListed ? planned : [next, ...planned]).map((window) => {
    const text = s('nextMaintenance', { from: instant(window.from), to: instant(window.to) });
    return (
      <Group key={text} gap="xs">
        <Text size="xs" c="dimmed">
          {text}
        </Text>
        {window !== next && can('monitor.write') ? (
          <>
            <PlanMaintenance site={site} replaces={window} size="compact-xs" />
            <DialogButton
              size="compact-xs"
              label={s('cancelMaintenance')}
              intro={<Text size="sm">{text}</Text>}
              form={{ fields: [], bodyOf: () => window }}
              send={(body) => api.post('/v1/sites/{id}/maintenance/cancel', { params: { id: site }, body })}
              changes={[]}
            />
          </>
        ) : null}
      </Group>
    );
  });
};
