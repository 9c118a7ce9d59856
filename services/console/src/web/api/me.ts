/** The signed-in user: name, roles and permissions. */

import { ApiError, type Me } from '@perennial/client/client';
import type { Action } from '@perennial/domain/platform/access/matrix';
import { queryOptions, useSuspenseQuery } from '@tanstack/react-query';
import { api } from './client.ts';
import { setOptionalReasons } from './optional-reasons.ts';
import { toSignIn } from './sign-in.ts';
import { setUserZone } from './user-time.ts';

export type { Me };

export const meQuery = queryOptions({
  queryKey: ['me'],
  queryFn: async ({ signal }) => {
    try {
      const me = await api.get('/v1/me', { signal });
      setUserZone(me.timeZone);
      setOptionalReasons(me.optionalReasons);
      return me;
    } catch (error) {
      if (error instanceof ApiError && error.status === 401) {
        toSignIn();
        // Never resolves, so that nothing renders before the redirect.
        return new Promise<Me>(() => undefined);
      }
      throw error;
    }
  },
  staleTime: 5 * 60_000,
});

export const useMe = (): Me & { can: (action: Action) => boolean } => {
  const { data } = useSuspenseQuery(meQuery);
  return { ...data, can: (action) => data.may.includes(action) };
};
