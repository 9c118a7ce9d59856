import { Alert, Button, Group } from '@mantine/core';
import { queryOptions, useMutation, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { errorText } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { useCheckSetT } from './messages.ts';

export const checkSetsQuery = (id: string) =>
  queryOptions({
    queryKey: ['check-sets', 'site', id],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/check-sets', { params: { id }, signal }),
    staleTime: 0,
  });

/** Whether the customer has signed the site's current checks. Shows nothing if none needs a signature. */
export const CheckSetStatus = ({ site: id }: { site: string }) => {
  const [t, s] = [useT(), useCheckSetT()];
  const mayPropose = useMe().can('check-set.propose');
  const { data, refetch } = useQuery(checkSetsQuery(id));
  const propose = useMutation({
    mutationFn: () => api.post('/v1/sites/{id}/check-sets', { params: { id } }),
    onSuccess: () => refetch(),
  });
  if (!data || data.state === 'notNeeded') return null;
  const no = data.state === 'pending' ? data.items[0]?.no : data.inForce;
  return (
    <Alert color={data.state === 'signed' ? 'gray' : 'yellow'} py={6} px="sm">
      <Group justify="space-between" gap="xs">
        <span>
          {s(`state.${data.state}`)} {no ? <SubjectLink type="checkset" id={no} /> : null}{' '}
          {propose.error ? errorText(propose.error, t) : null}
        </span>
        {data.state === 'outdated' && mayPropose ? (
          <Button
            size="compact-xs"
            variant="default"
            loading={propose.isPending}
            onClick={() => propose.mutate()}
          >
            {s('propose')}
          </Button>
        ) : null}
      </Group>
    </Alert>
  );
};
