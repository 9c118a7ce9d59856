import { Button, type ButtonProps, Text } from '@mantine/core';
import { IconCheck, IconThumbUp } from '@tabler/icons-react';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { errorText } from '../../../parts/state.tsx';
import { articleQuery } from './queries.ts';

/** "This solved it". `ticket` is the ticket that it solved, if there is one. */
export const SolvedButton = ({
  no,
  ticket,
  ...button
}: ButtonProps & { no: string; ticket?: string | undefined }) => {
  const t = useT();
  const client = useQueryClient();
  const { mutate, isSuccess, error } = useMutation({
    mutationFn: () =>
      api.post('/v1/articles/{no}/solved', { params: { no }, body: ticket === undefined ? {} : { ticket } }),
    onSuccess: (article) => client.setQueryData(articleQuery(no).queryKey, article),
  });
  const Icon = isSuccess ? IconCheck : IconThumbUp;
  if (!useMe().can('article.vote')) return null;
  return (
    <div aria-live="polite">
      <Button
        variant={isSuccess ? 'light' : 'default'}
        {...button}
        leftSection={<Icon size={16} stroke={1.75} aria-hidden />}
        onClick={() => mutate()}
      >
        {t(isSuccess ? 'article.thanks' : 'article.solvedIt')}
      </Button>
      {error ? (
        <Text size="sm" c="var(--mantine-color-error)">
          {errorText(error, t)}
        </Text>
      ) : null}
    </div>
  );
};
