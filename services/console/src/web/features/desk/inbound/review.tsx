/** An agent says whether a message reports an outage. */

import { Alert, Button, Group, Text } from '@mantine/core';
import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, background, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { errorText } from '../../../parts/state.tsx';
import { isInReview, useHeadline } from './row.tsx';

export const NoOutageButton = ({ id, size = 'xs' }: { id: string; size?: 'xs' | 'compact-xs' }) => {
  const t = useT();
  const s = useMessages(inboundMessages);
  const client = useQueryClient();
  const { mutate, isPending, error } = useMutation({
    mutationFn: () =>
      api.post('/v1/inbound/{id}/dismiss', { params: { id }, body: { reason: s('review.noOutage') } }),
    onSuccess: () => client.invalidateQueries(),
  });
  return (
    <>
      <Button
        size={size}
        variant="default"
        title={s('review.dismissHint')}
        loading={isPending}
        onClick={() => mutate()}
      >
        {s('review.noOutage')}
      </Button>
      {error ? (
        <Text size="xs" c="red" role="alert">
          {errorText(error, t)}
        </Text>
      ) : null}
    </>
  );
};

export const Review = ({ id, changes }: { id: string; changes: string[] }) => {
  const s = useMessages(inboundMessages);
  return (
    <Group gap="sm">
      <DialogButton
        label={s('review.confirm')}
        intro={<Text size="sm">{s('review.confirmHint')}</Text>}
        form={{ fields: [], bodyOf: () => ({}) }}
        send={(body) => postForm('/v1/inbound/{id}/confirm-outage', { params: { id }, body })}
        changes={changes}
      />
      <NoOutageButton id={id} />
    </Group>
  );
};

/** The ticket's messages that wait for this decision. */
export const OutageReviews = ({ ticket }: { ticket: string }) => {
  const s = useMessages(inboundMessages);
  const headlineOf = useHeadline();
  const { data } = useQuery({
    queryKey: ['ticket', ticket, 'reviews'],
    queryFn: ({ signal }) =>
      fetchAllPages((page) =>
        api.get('/v1/inbound', {
          query: { outcome: 'triage', ticket, ...page },
          headers: background,
          signal,
        }),
      ),
    enabled: useMe().can('inbound.triage'),
  });
  return data?.filter(isInReview).map((message) => (
    <Alert key={message.id} color="red" py={8} px="sm" flex="none" role="status">
      <Group justify="space-between" gap="xs">
        <Text size="sm" flex="1 1 180px">
          {s('message.unsure')} · <span translate="no">{headlineOf(message)}</span>
        </Text>
        <Review id={message.id} changes={['ticket']} />
      </Group>
    </Alert>
  ));
};
