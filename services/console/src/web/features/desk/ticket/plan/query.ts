import { queryOptions } from '@tanstack/react-query';
import { postForm } from '../../../../api/client.ts';

export type Step = { command: string; body: object };

export const plansKey = ['ticket-plan'] as const;

/** Stands for what the user types. A plan does not depend on it, so typing causes no request. */
export const sampleText = 'Sample text';

/** Not refetched when somebody else changes the ticket: the server then refuses the action, which nobody overlooks. */
export const planQuery = (no: string, steps: readonly Step[]) =>
  queryOptions({
    queryKey: [...plansKey, no, steps],
    queryFn: () => postForm('/v1/tickets/{no}/actions/preview', { params: { no }, body: { steps } }),
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
