/** Warns that nobody can sign an approval: before it is requested, or while it is open. */
import { Alert, Stack, Text } from '@mantine/core';
import type { Query, Seat } from '@perennial/client/client';
import { signerMessages } from '@perennial/messages/platform/signers';
import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client.ts';
import { useMe } from '../api/me.ts';
import { useLocale, useMessages, useT } from '../i18n/hooks.ts';
import { TextLink } from './links.tsx';
import { Failed } from './state.tsx';

const useRoleNames = (): ((seats: readonly Seat[]) => { roles: string }) => {
  const t = useT();
  const list = new Intl.ListFormat(useLocale(), { style: 'narrow' });
  return (seats) => ({ roles: list.format(seats.map(({ role }) => t(`role.${role}`))) });
};

type Props = { seats: readonly Seat[]; alternative?: readonly Seat[] | undefined };

export const NobodyCanSign = ({ seats, alternative }: Props) => {
  const s = useMessages(signerMessages);
  const namesOf = useRoleNames();
  const remedy = useMe().can('person.manage') ? (
    <TextLink to="/admin" search={{ tab: 'people' }} size="sm">
      {s('grant')}
    </TextLink>
  ) : (
    <Text size="sm">{s('askAdministrator')}</Text>
  );
  return (
    <Alert color="orange" role="status" title={s('nobody', namesOf(seats))}>
      <Stack gap={4} align="flex-start">
        <Text size="sm">{s('why')}</Text>
        {alternative ? (
          <Text size="sm" fw={500}>
            {s('alternative', namesOf(alternative))}
          </Text>
        ) : (
          remedy
        )}
      </Stack>
    </Alert>
  );
};

/** A form that lets the user choose the signers passes `roles`, and is offered roles that can sign. */
export const SignerCheck = (query: Query<'get', '/v1/signers'>) => {
  const s = useMessages(signerMessages);
  const namesOf = useRoleNames();
  const { data, error } = useQuery({
    queryKey: ['signers', query],
    queryFn: ({ signal }) => api.get('/v1/signers', { query, signal }),
    staleTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : null;
  if (data.unfillable.length > 0)
    return <NobodyCanSign seats={data.unfillable} alternative={query.roles ? data.alternative : undefined} />;
  return data.preset ? (
    <Text size="sm" c="dimmed">
      {s('willSign', namesOf(data.seats))}
    </Text>
  ) : null;
};
