/** Draft replies from the server. One enters the composer only when the agent asks for it. */

import { Alert, Button, Group, Text } from '@mantine/core';
import type { ReplyDraft } from '@perennial/client/client';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { useInstant } from '../../../../parts/instant.tsx';
import { errorText } from '../../../../parts/state.tsx';
import { noticeBackground } from '../look.ts';
import { replyDraftsQuery } from '../queries.ts';

export const useRemoveReplyDraft = (no: string) => {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: { id: string; outcome: 'sent' | 'discarded' }) =>
      api.post('/v1/tickets/{no}/reply-drafts/remove', { params: { no }, body }),
    onSuccess: async (rest) => {
      const { queryKey } = replyDraftsQuery(no);
      // A read that began earlier would bring the draft back.
      await client.cancelQueries({ queryKey });
      client.setQueryData(queryKey, rest);
    },
  });
};

type Props = {
  no: string;
  /** The ids of the drafts that are in the composer. */
  used: readonly string[];
  removal: ReturnType<typeof useRemoveReplyDraft>;
  /** Absent while the composer cannot take a draft. */
  onUse: ((draft: ReplyDraft) => void) | undefined;
};

export const ReplyDrafts = ({ no, used, removal, onUse }: Props) => {
  const t = useT();
  const nameOf = useNameOf();
  const instant = useInstant();
  const { data, error } = useQuery(replyDraftsQuery(no));
  const failure = removal.error ?? error;
  const isLeaving = ({ id }: ReplyDraft): boolean => removal.isPending && removal.variables.id === id;
  const waiting = data?.items.filter((draft) => !used.includes(draft.id) && !isLeaving(draft)) ?? [];
  return (
    <>
      {waiting.map((draft) => (
        <Alert
          key={draft.id}
          role="group"
          aria-label={t('replyDraft.title')}
          bg={noticeBackground}
          py={6}
          px="sm"
          mb="xs"
        >
          <Group gap="xs">
            <Text size="xs" c="dimmed" flex="1 1 220px">
              {t('replyDraft.saved', {
                name: draft.by.kind === 'person' ? (nameOf('people', draft.by.id) ?? draft.by.id) : 'API',
                when: instant(draft.savedAt),
              })}
            </Text>
            <Button size="compact-xs" h={26} disabled={!onUse} onClick={() => onUse?.(draft)}>
              {t('replyDraft.use')}
            </Button>
            <Button
              size="compact-xs"
              h={26}
              variant="default"
              onClick={() => removal.mutate({ id: draft.id, outcome: 'discarded' })}
            >
              {t('replyDraft.discard')}
            </Button>
          </Group>
          <Text
            size="sm"
            lineClamp={4}
            translate="no"
            style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}
          >
            {draft.text}
          </Text>
        </Alert>
      ))}
      {failure ? (
        <Text size="xs" c="red" px={4} role="alert">
          {t('replyDraft.failed', { cause: errorText(failure, t) })}
        </Text>
      ) : null}
    </>
  );
};
