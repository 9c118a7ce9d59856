/** The amendments that the customer's owner has not acknowledged. */
import { Alert, Button, Group, Text } from '@mantine/core';
import { amendmentMessages } from '@perennial/features/contracts/amendment/messages';
import { useMutation, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { Failed } from '../../../parts/state.tsx';

export const Acknowledgements = ({ id }: { id: string }) => {
  const [a, { can }] = [useMessages(amendmentMessages), useMe()];
  const params = { id };
  const { data, error, refetch } = useQuery({
    queryKey: ['contract', id, 'amendments'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/amendments', { params, signal }),
    staleTime: 0,
    // A job requests the confirmation just after the amendment is saved.
    refetchInterval: ({ state }) =>
      state.dataUpdateCount < 10 && state.data?.items.some((one) => !one.approval && !one.paper)
        ? 2_000
        : false,
  });
  const request = useMutation({
    mutationFn: (version: number) =>
      api.post('/v1/contracts/{id}/amendments/request', { params, body: { version } }),
    onSuccess: () => refetch(),
  });
  const failure = error ?? request.error;
  if (failure) return <Failed error={failure} />;
  const open = data?.items.filter(({ state, paper }) => state !== 'acknowledged' || paper);
  return open?.map(({ version, state, approval, paper, isPending }) => (
    <Alert key={version} color={paper ? 'gray' : 'orange'} role="status">
      <Group gap="xs">
        <Text size="sm">{a(paper ? 'byPaper' : `state.${state}`, { version })}</Text>
        {approval ? (
          <ButtonLink to="/approvals/$no" params={{ no: approval }} size="xs" variant="default">
            {a('open')}
          </ButtonLink>
        ) : null}
        {!paper && !isPending && can('amendment.request') ? (
          <Button
            size="xs"
            variant="default"
            loading={request.isPending}
            onClick={() => request.mutate(version)}
          >
            {a('requestAgain')}
          </Button>
        ) : null}
      </Group>
    </Alert>
  ));
};
