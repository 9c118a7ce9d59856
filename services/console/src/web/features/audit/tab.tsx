/** The audit trail: found by record, person or deed, and recomputed on demand. */
import { Alert, Button, Code, Group, Stack, Text, TextInput } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import type { FormEvent } from 'react';
import { DataTable } from '../../parts/data-table.tsx';
import { instantOf } from '../../parts/form/fields.ts';
import { Instant } from '../../parts/instant.tsx';
import { TextLink } from '../../parts/links.tsx';
import { useNumber } from '../../parts/number.ts';
import { Failed } from '../../parts/state.tsx';
import { todayIn } from '../../parts/today.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { auditQuery, type Finding, verifyTrail } from '../admin/queries.ts';
import { useMe } from '../identity/me.ts';

const said = words({
  stream: ['记录，如 ticket/T-1001', 'Record, as ticket/T-1001'],
  actor: ['操作者编号', 'Id of who did it'],
  action: ['操作，如 ticket.acknowledged', 'Deed, as ticket.acknowledged'],
  since: ['起始日期', 'Since'],
  search: ['搜索', 'Search'],
  verify: ['校验', 'Verify'],
  sound: [(events: string) => `完整无误：${events} 条事件`, (events: string) => `Sound: ${events} events`],
  broken: [
    (what: string, why: string) => `自 ${what} 起不一致：${why}`,
    (what: string, why: string) => `Broken at ${what}: ${why}`,
  ],
  none: ['没有符合条件的事件', 'No event fits'],
  place: ['序号', 'Place'],
  at: ['时间', 'At'],
  record: ['记录', 'Record'],
  deed: ['操作', 'Deed'],
  by: ['操作者', 'By'],
  hash: ['哈希', 'Hash'],
  next: ['后续事件', 'Later events'],
});

const { useSearch, useNavigate } = getRouteApi('/admin');

const fields = ['stream', 'actor', 'action', 'since'] as const;

const Verdict = ({ finding: { ok, events, size, bad } }: { finding: Finding }) => {
  const w = useWords(said);
  const digits = useNumber();
  return (
    <Alert color={ok ? 'teal' : 'red'} role="status">
      {bad ? w.broken(bad.what, bad.why) : w.sound(digits(events ?? size ?? 0))}
    </Alert>
  );
};

export const Audit = () => {
  const w = useWords(said);
  const search = useSearch();
  const navigate = useNavigate();
  const { timeZone } = useMe();
  // The log begins with the system: whoever looks without a question wants to know of today.
  const isAsked = [search.stream, search.actor, search.action, search.since].some(Boolean);
  const since = search.since ?? (isAsked ? undefined : todayIn(timeZone));
  const { stream, actor, action, cursor } = search;
  const asked = {
    ...(stream ? { stream } : {}),
    ...(actor ? { actor } : {}),
    ...(action ? { action } : {}),
    ...(since ? { from: instantOf(`${since}T00:00`) } : {}),
    ...(cursor ? { cursor } : {}),
  };
  const query = useQuery(auditQuery(asked));
  const verify = useMutation({ mutationFn: () => verifyTrail(stream) });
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
              label={w[name]}
              defaultValue={(name === 'since' ? since : search[name]) ?? ''}
            />
          ))}
          <Button type="submit" size="xs">
            {w.search}
          </Button>
          <Button size="xs" variant="default" loading={verify.isPending} onClick={() => verify.mutate()}>
            {w.verify}
          </Button>
        </Group>
      </form>
      {verify.error ? <Failed error={verify.error} /> : null}
      {verify.data ? <Verdict finding={verify.data} /> : null}
      <DataTable
        query={query}
        keyOf={({ leaf }) => `${leaf}`}
        none={w.none}
        columns={[
          [w.place, ({ leaf }) => leaf],
          [w.at, ({ event }) => <Instant at={event.at} />],
          [
            w.record,
            ({ event }) => (
              <TextLink to="/admin" search={{ tab: 'audit', stream: event.stream }} size="sm">
                {event.stream}
              </TextLink>
            ),
          ],
          [w.deed, ({ event }) => event.action],
          [w.by, ({ event }) => event.actor.id],
          [
            w.hash,
            ({ hash }) => (
              <Text size="xs" title={hash}>
                <Code>{hash.slice(0, 12)}</Code>
              </Text>
            ),
          ],
        ]}
      />
      {query.data?.nextCursor ? (
        <TextLink to="/admin" search={{ ...search, cursor: query.data.nextCursor }} size="sm">
          {w.next}
        </TextLink>
      ) : null}
    </Stack>
  );
};
