import { Button, SimpleGrid, Stack } from '@mantine/core';
import { onCallMessages } from '@perennial/messages/desk/on-call';
import { IconCalendarTime } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { onCallKey, SubscribeButton } from './actions.tsx';
import { Rota } from './rota.tsx';

const EditRotas = ({ label, variant }: { label: string; variant: 'default' | 'filled' }) =>
  useMe().can('register.write') ? (
    <Button
      size="xs"
      variant={variant}
      renderRoot={(props) => <Link {...props} to="/admin" search={{ tab: 'rotas' }} />}
    >
      {label}
    </Button>
  ) : null;

export const OnCallPage = () => {
  const t = useT();
  const s = useMessages(onCallMessages);
  const { data, error, refetch } = useQuery({
    queryKey: onCallKey,
    queryFn: ({ signal }) => api.get('/v1/on-call', { signal, headers: background }),
    staleTime: 0,
    refetchInterval: 60_000,
  });
  if (!data) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const actions = (
    <>
      <EditRotas label={s('onCall.edit')} variant="default" />
      <SubscribeButton />
    </>
  );
  return (
    <Stack>
      <PageTitle title={t('page.onCall')} actions={data.items.length > 0 ? actions : undefined} />
      {data.items.length === 0 ? (
        <Empty
          icon={IconCalendarTime}
          title={s('onCall.empty')}
          action={<EditRotas label={s('onCall.setUp')} variant="filled" />}
        >
          {s('onCall.emptyHint')}
        </Empty>
      ) : null}
      <SimpleGrid
        cols={{ base: 1, lg: data.items.length > 1 ? 2 : 1 }}
        maw={data.items.length > 1 ? 'none' : 860}
        style={{ alignItems: 'start' }}
      >
        {data.items.map((schedule) => (
          <Rota key={schedule.id} schedule={schedule} />
        ))}
      </SimpleGrid>
    </Stack>
  );
};
