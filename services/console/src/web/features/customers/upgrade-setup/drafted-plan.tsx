/** What a drafted plan would do, with the choice to start it or to edit it. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { randomId } from '@mantine/hooks';
import type { UpgradeDraft } from '@perennial/client/client';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Refusal, RequestChoice } from '../../../parts/form/form.tsx';
import { type CheckedPlan, Summary, startRun, useEditedPlan } from '../../delivery/launch/index.ts';

export type DraftedProps = { draft: UpgradeDraft; checked: CheckedPlan };

export const DraftedPlan = ({
  draft: { basedOn, leftOut },
  checked: { plan, check, findings },
}: DraftedProps) => {
  const [u, explain, nameOf] = [useMessages(upgradeSetupMessages), useExplain(), useNameOf()];
  const [client, navigate] = [useQueryClient(), useNavigate()];
  const [, setEditedPlan] = useEditedPlan('upgrade');
  const [idempotencyKey] = useState(randomId);
  const starting = useMutation({
    mutationFn: (ticket: string | undefined) => startRun('upgrade', { plan, ticket }, idempotencyKey),
    onSuccess: (no) => {
      void client.invalidateQueries({ queryKey: ['upgrades'] });
      return navigate({ to: '/upgrades/$no', params: { no } });
    },
  });
  const edit = (): void => {
    setEditedPlan(plan);
    void navigate({ to: '/upgrades/new' });
  };
  return (
    <Stack>
      {basedOn ? <Text size="sm">{u('basedOn', { no: basedOn })}</Text> : null}
      {check ? <Summary check={check} /> : null}
      {leftOut.length > 0 ? (
        <Alert variant="default" role="note" py="xs" title={u('leftOut')}>
          {leftOut.map(({ site, why }) => (
            <Text key={site} size="sm">{`${nameOf('sites', site)} · ${why}`}</Text>
          ))}
        </Alert>
      ) : null}
      {findings.map(({ level, path, message, remedy = '' }) => (
        <Alert key={`${path} ${message}`} py="xs" color={level === 'error' ? 'red' : 'orange'}>
          {`${explain(message)} ${explain(remedy)}`}
        </Alert>
      ))}
      <Text size="sm" c="dimmed">
        {u('startHint')}
      </Text>
      {starting.error ? <Refusal error={starting.error} /> : null}
      <RequestChoice error={starting.error} onChoose={starting.mutate} />
      <Group justify="flex-end">
        <Button variant="default" onClick={edit}>
          {u('editPlan')}
        </Button>
        <Button
          disabled={findings.some(({ level }) => level === 'error')}
          loading={starting.isPending}
          onClick={() => starting.mutate(undefined)}
        >
          {u('start')}
        </Button>
      </Group>
    </Stack>
  );
};
