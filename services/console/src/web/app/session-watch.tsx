/** Counts typing as activity, warns before the session ends, and opens the sign-in page when it has ended. */
import { Affix, Alert, Button, Stack } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { api, background } from '../api/client.ts';
import { useT } from '../i18n/hooks.ts';

const warningMs = 120_000;
const pollMs = 5_000;
const reportEveryMs = 30_000;

export const SessionWatch = () => {
  const t = useT();
  // The server says when the session ends, because other tabs extend it too.
  const { data, refetch } = useQuery({
    queryKey: ['session'],
    queryFn: ({ signal }) => api.get('/v1/me', { headers: background, signal }),
    refetchInterval: ({ state }) => Math.max(pollMs, (state.data?.session?.endsInMs ?? 0) - warningMs),
    refetchIntervalInBackground: true,
  });
  const { mutate: extend, isPending } = useMutation({
    mutationFn: () => api.get('/v1/me'),
    onSettled: () => refetch(),
  });
  useEffect(() => {
    let reportedAt = Date.now();
    const report = (): void => {
      if (Date.now() - reportedAt < reportEveryMs) return;
      reportedAt = Date.now();
      extend();
    };
    const listening = new AbortController();
    for (const type of ['input', 'keydown', 'click'])
      addEventListener(type, report, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [extend]);
  if (!data?.session || data.session.endsInMs > warningMs) return null;
  const { endsInMs, extendable } = data.session;
  return (
    <Affix position={{ bottom: 12, left: 12 }} zIndex={1000} maw={340} bg="var(--mantine-color-body)">
      <Alert
        color="orange"
        role="alert"
        title={t('session.ending', { minutes: Math.ceil(endsInMs / 60_000) })}
      >
        <Stack gap="xs" align="flex-start">
          {t(extendable ? 'session.idle' : 'session.limit')}
          {extendable ? (
            <Button size="xs" loading={isPending} onClick={() => extend()}>
              {t('session.stay')}
            </Button>
          ) : null}
        </Stack>
      </Alert>
    </Affix>
  );
};
