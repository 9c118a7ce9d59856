import { Alert, Button, List } from '@mantine/core';
import { recalculationLines } from '@perennial/compose/recalculation';
import { recalculationMessages } from '@perennial/messages/contracts/recalculation';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale } from '../../../i18n/hooks.ts';
import { Failed } from '../../../parts/state.tsx';

/** Shows nothing for a contract whose amounts have never been recalculated. */
export const Recalculations = ({ id }: { id: string }) => {
  const [locale, { can }, navigate] = [useLocale(), useMe(), useNavigate()];
  const r = recalculationMessages(locale);
  const { data, error } = useQuery({
    queryKey: ['contract', id, 'recalculations'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/recalculations', { params: { id }, signal }),
  });
  const request = useMutation({
    mutationFn: () => api.post('/v1/contracts/{id}/recalculations/request', { params: { id } }),
    onSuccess: ({ approval }) => navigate({ to: '/approvals/$no', params: { no: approval } }),
  });
  if (error) return <Failed error={error} />;
  if (!data?.items.length) return null;
  const isWaiting = data.items.some(
    ({ signedAt, lines }) => !signedAt && lines.some(({ needsSignature }) => needsSignature),
  );
  return (
    <Alert color={isWaiting ? 'orange' : 'gray'} role="note" title={r('title')}>
      <List size="sm">
        {data.items
          .flatMap((one) => recalculationLines(one, locale))
          .map((line) => (
            <List.Item key={line}>{line}</List.Item>
          ))}
      </List>
      {isWaiting && can('contract.write') ? (
        <Button
          mt="xs"
          size="xs"
          variant="default"
          loading={request.isPending}
          onClick={() => request.mutate()}
        >
          {r('request')}
        </Button>
      ) : null}
      {request.error ? <Failed error={request.error} /> : null}
    </Alert>
  );
};
