/** Searches and verifies the audit log. */

import { Alert, Button, Code, Group, Stack, Text, TextInput } from '@mantine/core';
import type { AuditVerification, Query } from '@perennial/client/client';
import { isViaMcp } from '@perennial/domain/platform/audit/mcp';
import { todayIn } from '@perennial/messages/format/time';
import { useMutation } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import type { FormEvent } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { instantOf } from '../../../api/user-time.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { Failed } from '../../../parts/state.tsx';

const useAuditEvents = (query: Query<'get', '/v1/audit/events'>) =>
  usePagedList({
    queryKey: ['admin', 'audit', query],
    fetchPage: (position, signal) =>
      api.get('/v1/audit/events', { query: { ...query, limit: 50, ...position }, signal }),
  });

const { useSearch, useNavigate } = getRouteApi('/admin');

const fields = ['stream', 'actor', 'action', 'since'] as const;

const Verdict = ({ finding: { ok, events, size, bad } }: { finding: AuditVerification }) => {
  const t = useT();
  return (
    <Alert color={ok ? 'teal' : 'red'} role="status">
      {bad
        ? t('audit.broken', { what: bad.what, why: bad.why })
        : t('audit.intact', { events: events ?? size ?? 0 })}
    </Alert>
  );
};

export const Audit = () => {
  const t = useT();
  const search = useSearch();
  const navigate = useNavigate();
  const { timeZone } = useMe();
  // Without a filter, show today's events rather than the oldest.
  const isAsked = [search.stream, search.actor, search.action, search.since].some(Boolean);
  const since = search.since ?? (isAsked ? undefined : todayIn(timeZone));
  const { stream, actor, action } = search;
  const asked = {
    ...(stream ? { stream } : {}),
    ...(actor ? { actor } : {}),
    ...(action ? { action } : {}),
    ...(since ? { from: instantOf(`${since}T00:00`) } : {}),
  };
  const query = useAuditEvents(asked);
  const verify = useMutation({
    mutationFn: () => api.get('/v1/audit/verify', { query: stream ? { stream } : {} }),
  });
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const typed = new FormData(event.currentTarget);
    const given = fields.flatMap((name) => {
      const value = `${typed.get(name) ?? ''}`.trim();
      return value === '' ? [] : [[name, value]];
    });
    void navigate({ search: { tab: 'audit', ...Object.fromEntries(given) } });
  };
  return (
    <Stack>
      <form onSubmit={submit} key={JSON.stringify(asked)}>
        <Group align="flex-end" gap="xs">
          {fields.map((name) => (
            <TextInput
              key={name}
              size="xs"
              w={name === 'since' ? 150 : 200}
              type={name === 'since' ? 'date' : 'text'}
              name={name}
              label={t(`audit.${name}`)}
              defaultValue={(name === 'since' ? since : search[name]) ?? ''}
            />
          ))}
          <Button type="submit" size="xs">
            {t('audit.search')}
          </Button>
          <Button size="xs" variant="default" loading={verify.isPending} onClick={() => verify.mutate()}>
            {t('audit.verify')}
          </Button>
        </Group>
      </form>
      {verify.error ? <Failed error={verify.error} /> : null}
      {verify.data ? <Verdict finding={verify.data} /> : null}
      <DataTable
        query={query}
        keyOf={({ leaf }) => `${leaf}`}
        none={t('audit.empty')}
        columns={[
          [t('audit.sequence'), ({ leaf }) => leaf],
          [t('common.time'), ({ event }) => <Instant at={event.at} />],
          [
            t('common.record'),
            ({ event }) => (
              <TextLink to="/admin" search={{ tab: 'audit', stream: event.stream }} size="sm">
                {event.stream}
              </TextLink>
            ),
          ],
          [t('audit.actionColumn'), ({ event }) => event.action],
          [
            t('audit.actorColumn'),
            ({ event: { actor, cause } }) =>
              isViaMcp(cause) ? t('audit.viaMcp', { actor: actor.id }) : actor.id,
          ],
          [
            t('audit.hash'),
            ({ hash }) => (
              <Text size="xs" title={hash}>
                <Code>{hash.slice(0, 12)}</Code>
              </Text>
            ),
          ],
        ]}
      />
    </Stack>
  );
};
