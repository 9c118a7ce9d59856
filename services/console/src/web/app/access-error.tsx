/** Shown if the current user cannot be loaded, with a button to sign out. */

import { Button, Container, Stack, Text } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import type { ErrorComponentProps } from '@tanstack/react-router';
import { api } from '../api/client.ts';
import { meQuery } from '../api/me.ts';
import { queryClient } from '../api/reporting.ts';
import { toSignIn } from '../api/sign-in.ts';
import { useT } from '../i18n/hooks.ts';
import { clearDrafts } from '../parts/drafts.ts';
import { Failed } from '../parts/state.tsx';

export const signOut = async (): Promise<void> => {
  const me = queryClient.getQueryData(meQuery.queryKey);
  clearDrafts(me && `${me.tenant}/${me.id}/`);
  await api.post('/auth/sign-out');
  toSignIn();
};

export const TurnedAway = ({ error, reset }: ErrorComponentProps) => {
  const t = useT();
  return (
    <Container py="xl" size="sm" id="content">
      <Stack align="flex-start">
        <Failed error={error} retry={reset} />
        {error instanceof ApiError && error.status === 403 ? <Text size="sm">{error.message}</Text> : null}
        <Button variant="default" onClick={() => void signOut()}>
          {t('shell.signOut')}
        </Button>
      </Stack>
    </Container>
  );
};
