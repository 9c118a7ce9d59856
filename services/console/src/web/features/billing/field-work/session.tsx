/** One remote session, with the steps that the reader can take. */

import { Button, Group, Stack, Text } from '@mantine/core';
import type { RemoteSession } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { consentChannels } from '@perennial/features/billing/field-work/rules';
import type { ReactNode } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { SessionState } from './badges.tsx';
import { changes, formOf, sessionStep, useStep } from './queries.ts';

type Step = Parameters<typeof sessionStep>[1];

export const SessionActions = ({ session: { id, state } }: { session: RemoteSession }) => {
  const t = useT();
  const f = useMessages(fieldSupportMessages);
  const { can } = useMe();
  const { mutate, isPending, error } = useStep();
  const button = (step: Step, label: string, variant = 'default') => (
    <Button
      key={step}
      size="xs"
      variant={variant}
      disabled={isPending}
      onClick={() => mutate(() => sessionStep(id, step)({}))}
    >
      {label}
    </Button>
  );
  const dialog = (step: Step, label: string, ...fields: Field[]) => (
    <DialogButton
      key={step}
      label={label}
      changes={changes}
      form={formOf(...fields)}
      send={sessionStep(id, step)}
    />
  );
  const at: Field = { kind: 'instant', name: 'at', label: f('earlier'), optional: true };
  const choices = consentChannels.map((value) => ({ value, label: f(`via.${value}`) }));
  const cancel = dialog('cancel', f('session.cancel'), {
    kind: 'line',
    name: 'reason',
    label: t('common.reason'),
  });
  const end = dialog('end', f('session.end'), { kind: 'text', name: 'summary', label: f('summary') }, at);
  const record = dialog(
    'record-consent',
    f('session.recordConsent'),
    { kind: 'line', name: 'name', label: f('session.consentBy') },
    { kind: 'choice', name: 'via', label: f('session.via'), choices, initially: 'phone' },
    at,
  );
  const withdraw = [button('decline', f('session.withdraw'))];
  const byState: Partial<Record<RemoteSession['state'], ReactNode[]>> = can('field-work.write')
    ? {
        requested: [record, cancel],
        consented: [dialog('start', f('session.start'), at), cancel],
        active: [end],
        stopped: [end],
      }
    : {
        requested: [
          button('consent', f('session.consent'), 'light'),
          button('decline', f('session.decline')),
        ],
        consented: withdraw,
        active: withdraw,
      };
  if (!byState[state] || !(can('field-work.write') || can('field-work.confirm'))) return null;
  return (
    <>
      <Group gap={6} mt={4}>
        {byState[state]}
      </Group>
      {error ? <Refusal error={error} /> : null}
    </>
  );
};

export const Session = ({ session }: { session: RemoteSession }) => {
  const f = useMessages(fieldSupportMessages);
  const instant = useInstant();
  const duration = useDuration();
  const { id, tool, engineerName, purpose, consent, startedAt, endedAt, summary, cancelled } = session;
  const viaText = ({ via, key }: NonNullable<typeof consent>): string => {
    if (via === 'key') return f('via.key', { key: key?.name ?? '' });
    return via === 'portal' ? f('via.portal') : f('via.recorded', { via: f(`via.${via}`) });
  };
  const notes = [
    [engineerName, tool].join(' · '),
    consent && f('session.consented', { name: consent.name, via: viaText(consent), at: instant(consent.at) }),
    startedAt &&
      `${instant(startedAt)}${endedAt ? ` · ${duration(Date.parse(endedAt) - Date.parse(startedAt))}` : ''}`,
    session.timeLogged === false && f('notLogged'),
  ];
  return (
    <Stack
      gap={2}
      component="article"
      aria-label={`${f('session.name')} ${id}`}
      style={{ overflowWrap: 'anywhere' }}
    >
      <Group gap={6} justify="space-between">
        <Text size="sm" fw={500}>
          {f('session.name')} <span translate="no">{id.split('-').at(-1)}</span>
        </Text>
        <SessionState state={session.state} />
      </Group>
      <Text size="sm" translate="no" style={{ whiteSpace: 'pre-line' }}>
        {summary ?? cancelled?.reason ?? purpose}
      </Text>
      <Text size="xs" c="dimmed" translate="no" style={{ whiteSpace: 'pre-line' }}>
        {notes.filter(Boolean).join('\n')}
      </Text>
      <SessionActions session={session} />
    </Stack>
  );
};
