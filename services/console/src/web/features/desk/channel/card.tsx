import { Alert, Badge, Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { setupMessages } from '@perennial/messages/platform/setup';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed } from '../../../parts/state.tsx';
import { channelsKey } from './edit.tsx';
import type { Channel, KindView } from './kind.ts';

const colors = { off: 'gray', failing: 'red', working: 'teal', untried: 'yellow' } as const;

const stateOf = ({ enabled, health }: Channel): keyof typeof colors => {
  if (!enabled) return 'off';
  return health.error ? 'failing' : health.okAt ? 'working' : 'untried';
};

type Props = { channel: Channel; view: KindView | undefined; onEdit: () => void };

export const ChannelCard = ({ channel, view, onEdit }: Props) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const i = useMessages(inboundMessages);
  const client = useQueryClient();
  const { id, name, health } = channel;
  const state = stateOf(channel);
  const test = useMutation({
    mutationFn: () => api.post('/v1/channels/{id}/test', { params: { id } }),
    onSettled: () => client.invalidateQueries({ queryKey: channelsKey }),
  });
  const resultText = ({ result, error }: NonNullable<typeof test.data>): string =>
    error && error !== health.error ? error : i(`test.${result}`);
  const mayManage = useMe().can('channel.manage');
  return (
    <Paper component="section" aria-labelledby={`channel-${id}`} withBorder p="md">
      <Stack gap="sm">
        <Group justify="space-between" align="flex-start">
          <Stack gap={2} miw={0}>
            <Group gap="xs">
              <Title id={`channel-${id}`} order={2} size="h5" translate="no">
                {name}
              </Title>
              <Badge variant="light" color={colors[state]}>
                {i(`health.${state}`)}
              </Badge>
            </Group>
            <Text size="xs" c="dimmed">
              {[view?.label ?? channel.kind, id, view?.summary?.(channel)].filter(Boolean).join(' · ')}
              {health.okAt ? (
                <>
                  {' '}
                  · {i('channels.lastWorked')} <Instant at={health.okAt} />
                </>
              ) : null}
            </Text>
          </Stack>
          {mayManage ? (
            <Group gap={4}>
              <Button size="xs" variant="default" loading={test.isPending} onClick={() => test.mutate()}>
                {i('channels.test')}
              </Button>
              <Button size="xs" variant="default" onClick={onEdit}>
                {s('field.edit')}
              </Button>
              <DialogButton
                label={s('field.delete')}
                title={`${s('field.delete')}: ${name}`}
                intro={<Text size="sm">{i('channels.deleteHint')}</Text>}
                form={{
                  fields: [
                    { kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional },
                  ],
                  bodyOf: (values) => given(values, 'reason'),
                }}
                send={({ reason }) =>
                  api.delete('/v1/channels/{id}', { params: { id }, headers: reasonHeader(reason) })
                }
                changes={channelsKey}
              />
            </Group>
          ) : null}
        </Group>
        {health.error && health.failedAt ? (
          <Alert color="red" p="xs" style={{ overflowWrap: 'anywhere' }}>
            <Instant at={health.failedAt} /> · {health.error}
          </Alert>
        ) : null}
        {test.isPending ? (
          <Text size="sm" c="dimmed">
            {i('test.running')}
          </Text>
        ) : null}
        {test.data ? (
          <Text size="sm" role="status">
            {resultText(test.data)}
          </Text>
        ) : null}
        {test.error ? <Failed error={test.error} /> : null}
        {mayManage ? view?.extra?.(channel) : null}
      </Stack>
    </Paper>
  );
};
