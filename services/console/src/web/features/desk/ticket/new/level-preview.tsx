/** The level and first deadline that the form's values would give. */
import { Text } from '@mantine/core';
import { impacts, urgencies } from '@perennial/domain/desk/ticket/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../../../../api/client.ts';
import { useClockName, useMessages, useT } from '../../../../i18n/hooks.ts';
import type { Values } from '../../../../parts/form/fields.ts';
import { Instant } from '../../../../parts/instant.tsx';
import { errorText } from '../../../../parts/state.tsx';
import { isUrgent } from './form.ts';

export const LevelPreview = ({ values }: { values: Values }) => {
  const t = useT();
  const s = useMessages(contextMessages);
  const clockName = useClockName();
  const { site = '', module = '' } = values;
  const impact = impacts.find((one) => one === values.impact);
  const urgency = urgencies.find((one) => one === values.urgency) ?? 'normal';
  const query = { site, module, impact: impact ?? 'user', urgency };
  const { data, error } = useQuery({
    queryKey: ['ticket-level', query],
    queryFn: ({ signal }) => api.get('/v1/ticket-level', { query, signal }),
    enabled: site !== '' && module !== '',
  });
  const content = (): ReactNode => {
    if (!impact && isUrgent(values)) return s('level.ask');
    if (!data) return error && errorText(error, t);
    const { level, clock, dueAt } = data;
    if (!level) return s('level.uncovered');
    if (!clock || !dueAt || values.reportedAt) return s('level', { level });
    return (
      <>
        {s('level', { level })} {s('level.due', { clock: clockName(clock) })} <Instant at={dueAt} />
      </>
    );
  };
  return (
    <Text size="sm" fw={500} aria-live="polite">
      {content()}
    </Text>
  );
};
