import { Text } from '@mantine/core';
import { pagingMessages } from '@perennial/messages/desk/paging';
import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client.ts';
import { useMe } from '../api/me.ts';
import { useMessages, useT } from '../i18n/hooks.ts';
import { Dialog } from '../parts/dialog.tsx';
import { choicesOf } from '../parts/form/choices.ts';
import { FormDialog } from '../parts/form/dialog-button.tsx';
import { Failed } from '../parts/state.tsx';

const queryKey = ['preferred-channel'];

export const PreferredChannel = ({ onClose }: { onClose: () => void }) => {
  const [t, s] = [useT(), useMessages(pagingMessages)];
  const { data, error } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/me/preferred-channel', { signal }),
    gcTime: 0,
  });
  const { id } = useMe();
  const title = t('shell.notifications');
  if (!data)
    return error ? (
      <Dialog opened title={title} onClose={onClose}>
        <Failed error={error} />
      </Dialog>
    ) : null;
  const { available } = data;
  const known = (wanted: string | undefined) => available.find((one) => one === wanted) ?? 'email';
  return (
    <FormDialog
      opened
      label={title}
      submit={s('preferred.save')}
      intro={
        <Text size="sm" c="dimmed">
          {s(available.length > 1 ? 'preferred.hint' : 'preferred.onlyEmail')}
        </Text>
      }
      form={{
        fields: [
          {
            kind: 'choice',
            name: 'channel',
            label: s('preferred.channel'),
            choices: choicesOf(available, (one) => s(`paging.channel.${one}`)),
            initially: known(data.channel),
          },
        ],
        bodyOf: ({ channel }) => ({ channel: known(channel) }),
      }}
      edits={`people/${id}`}
      send={(body, _key, ifMatch) => api.post('/v1/me/preferred-channel', { ifMatch, body })}
      changes={queryKey}
      onClose={onClose}
    />
  );
};
