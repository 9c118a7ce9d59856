import { Badge, Group } from '@mantine/core';
import type { Agent } from '@perennial/client/client';
import { agentSilentMs } from '@perennial/domain/delivery/site-test/rules';
import { useQuery } from '@tanstack/react-query';
import { api, background, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Failed } from '../../../parts/state.tsx';
import { useRegisterContext } from '../../customers/register/index.ts';
import { ConnectDirectly, EnrolAgent } from './connection-forms.tsx';
import { type SiteProps, Step, useConnectT } from './step.tsx';

const stateOf = (agent: Agent | undefined, now: number): 'online' | 'waiting' | 'offline' | 'revoked' => {
  if (!agent || agent.revokedAt) return 'revoked';
  if (!agent.seenAt) return 'waiting';
  return now - Date.parse(agent.seenAt) > agentSilentMs ? 'offline' : 'online';
};

export const ConnectionStep = ({ site }: SiteProps) => {
  const [c, { t, s }] = [useConnectT(), useRegisterContext()];
  const mayManage = useMe().can('site-agent.manage');
  const { url, target, checkAgent, connection, readOnlyConnection } = site;
  const id = target?.kind === 'agent' ? target.id : checkAgent;
  const { data, error, dataUpdatedAt } = useQuery({
    queryKey: ['agents', id],
    queryFn: ({ signal }) => api.get('/v1/agents', { signal, headers: background }),
    enabled: mayManage && id !== undefined,
    refetchInterval: 3_000,
  });
  const state =
    data &&
    stateOf(
      data.items.find((agent) => agent.id === id),
      dataUpdatedAt,
    );
  const hasAgent = id !== undefined && state !== 'revoked';
  const isDone =
    id === undefined ? Boolean(readOnlyConnection ?? connection) : !mayManage || state === 'online';
  // Hidden rather than removed, because the dialog must stay open to offer the new agent's file.
  const display = hasAgent ? 'none' : undefined;
  return (
    <Step name="connection" isDone={isDone} hint={c('connectionHint')}>
      {error ? <Failed error={error} /> : null}
      <Facts
        rows={[
          [
            c('agent'),
            id &&
              (state ? (
                <Badge key="agent" role="status" variant="light" color={isDone ? 'teal' : 'orange'}>
                  {c(`agent.${state}`)}
                </Badge>
              ) : (
                c('saved')
              )),
          ],
          [s('sites.url'), url],
          [c('reader'), readOnlyConnection && c('saved')],
          [c('owner'), connection && c('saved')],
          [
            s('sites.folder'),
            target && target.kind !== 'agent' && [target.ssh?.host, target.folder].filter(Boolean).join(':'),
          ],
        ]}
      />
      {mayManage ? (
        <Group gap="xs">
          <EnrolAgent site={site} display={display} variant={isDone ? 'default' : 'filled'} />
          <ConnectDirectly site={site} display={display} />
          {hasAgent ? (
            <DialogButton
              label={c('revoke')}
              intro={c('revokeHint')}
              form={bind([{ kind: 'line', name: 'reason', label: t('common.reason') }], {})}
              send={(body) => postForm('/v1/agents/{id}/revoke', { params: { id }, body })}
              changes={[]}
            />
          ) : null}
        </Group>
      ) : null}
    </Step>
  );
};
