/** In place of everything, where it cannot be said who looks: why, and the way out to another account. */
import { Button, Container, Stack, Text } from '@mantine/core';
import type { ErrorComponentProps } from '@tanstack/react-router';
import { ask, Problem } from '../api/http.ts';
import { toSignIn } from '../api/sign-in.ts';
import { Failed } from '../parts/state.tsx';
import { useWords } from '../words/lang.tsx';
import { words } from '../words/words.ts';

export const accountWords = words({
  signOut: ['退出登录', 'Sign out'],
});

export const signOut = async (): Promise<void> => {
  await ask('POST', '/auth/sign-out');
  toSignIn();
};

export const TurnedAway = ({ error, reset }: ErrorComponentProps) => {
  const w = useWords(accountWords);
  return (
    <Container py="xl" size="sm" id="content">
      <Stack align="flex-start">
        <Failed error={error} retry={reset} />
        {error instanceof Problem && error.status === 403 ? <Text size="sm">{error.message}</Text> : null}
        <Button variant="default" onClick={() => void signOut()}>
          {w.signOut}
        </Button>
      </Stack>
    </Container>
  );
};
