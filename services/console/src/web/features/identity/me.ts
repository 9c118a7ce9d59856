/** Who looks: name, roles, and what the policy lets them do. Every page decides by it what it shows. */
import type { Action } from '@perennial/domain/access/matrix';
import type { Role } from '@perennial/domain/scope/rules';
import { queryOptions, useSuspenseQuery } from '@tanstack/react-query';
import { ask, Problem } from '../../api/http.ts';
import { toSignIn } from '../../api/sign-in.ts';

export type Me = {
  id: string;
  name: string;
  roles: Role[];
  tenant: string;
  vendorName?: string;
  /** Set for people of a customer. */
  customer?: string;
  timeZone: string;
  may: Action[];
};

export const meQuery = queryOptions({
  queryKey: ['me'],
  queryFn: async ({ signal }) => {
    try {
      return await ask<Me>('GET', '/v1/me', { signal });
    } catch (error) {
      if (error instanceof Problem && error.status === 401) {
        toSignIn();
        // The page is about to go: nothing is shown in between.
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
