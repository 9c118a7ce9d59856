import { Stack } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { getRouteApi } from '@tanstack/react-router';
import { useEffect } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { ShowMore } from '../../../parts/paged-list.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import classes from './inbound.module.css';
import { MessageView } from './message.tsx';
import { useInboundMessages } from './queries.ts';
import { MessageRow } from './row.tsx';

const { useSearch, useNavigate } = getRouteApi('/triage');

const Messages = ({ list }: { list: 'waiting' | 'log' }) => {
  const s = useMessages(inboundMessages);
  const query = useInboundMessages(list === 'waiting' ? 'triage' : undefined);
  const { data, error, refetch } = query;
  const messages = data?.items ?? [];
  const { message: chosen } = useSearch();
  const navigate = useNavigate();
  const first = messages[0]?.id;
  useEffect(() => {
    // The choice goes into the URL, so that a new message does not replace the one being handled.
    if (!chosen && first) void navigate({ search: (old) => ({ ...old, message: first }), replace: true });
  }, [chosen, first, navigate]);
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const empty = <Empty title={s(`${list}.none`)}>{s(`${list}.how`)}</Empty>;
  if (!chosen) return first ? <Loading /> : empty;
  return (
    <div className={classes.layout}>
      <Stack gap="xs">
        {first ? null : empty}
        <ul className={classes.list}>
          {messages.map((message) => (
            <MessageRow key={message.id} message={message} isCurrent={message.id === chosen} />
          ))}
        </ul>
        <ShowMore query={query} />
      </Stack>
      <MessageView key={chosen} id={chosen} />
    </div>
  );
};

export const Waiting = () => <Messages list="waiting" />;
export const Log = () => <Messages list="log" />;
