import type { TicketPlan } from '@perennial/client/client';
import type { ReplyOutcome } from '@perennial/domain/desk/ticket/rules';
import { useQueries } from '@tanstack/react-query';
import { planQuery, sampleText } from '../plan/query.ts';

type ReplyPlans = {
  /** The plan of a send button, once it has loaded. No outcome stands for a plain reply. */
  planOf: (outcome?: ReplyOutcome) => TicketPlan | undefined;
  isLoading: boolean;
};

export const useReplyPlans = (
  no: string,
  reply: { macro: string | undefined; mentions: string[] | undefined },
  outcomes: readonly ReplyOutcome[],
  enabled: boolean,
): ReplyPlans => {
  const buttons = [undefined, ...outcomes];
  const results = useQueries({
    queries: buttons.map((outcome) => ({
      ...planQuery(no, [{ command: 'reply', body: { ...reply, text: sampleText, outcome } }]),
      enabled,
    })),
  });
  const planOf: ReplyPlans['planOf'] = (outcome) => {
    const result = results[buttons.indexOf(outcome)];
    return enabled && result?.isSuccess && !result.isFetching ? result.data : undefined;
  };
  return { planOf, isLoading: results.some(({ isFetching }) => isFetching) };
};
