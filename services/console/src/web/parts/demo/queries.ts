/** The demo's routes are no part of the API, so the typed client lacks them. */
import { demoTenant, type Tour, tourStops } from '@perennial/domain/platform/demo/rules';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../api/me.ts';
import { languageHeader } from '../../i18n/lang.ts';

export const callDemo = async <T>(method: 'GET' | 'POST', path: string): Promise<T> => {
  const response = await fetch(`/auth/demo/${path}`, { method, headers: languageHeader() });
  const body = await response.json();
  if (!response.ok) throw new Error(body.detail);
  return body;
};

/** Undefined outside the demo, for example with the cookie of an earlier one. */
export const useTour = (): Tour | undefined =>
  useQuery({
    queryKey: ['demo-tour'],
    queryFn: async () => (await callDemo<{ tour: Tour }>('GET', 'tour')).tour,
    enabled: useMe().tenant === demoTenant,
    retry: false,
    refetchInterval: ({ state: { data } }) => (data && tourStops.some((stop) => !data[stop]) ? 3_000 : false),
  }).data;
