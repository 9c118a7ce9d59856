import { useQuery } from '@tanstack/react-query';
import { Navigate } from '@tanstack/react-router';
import { api } from '../../../api/client.ts';
import { Failed, Loading } from '../../../parts/state.tsx';

/** An approval links to its renewal by number. The renewal is shown on its contract's page. */
export const RenewalRedirect = (params: { no: string }) => {
  const { data, error } = useQuery({
    queryKey: ['renewals', params.no],
    queryFn: ({ signal }) => api.get('/v1/renewals/{no}', { params, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return <Navigate to="/contracts/$id" params={{ id: data.contract }} replace />;
};
