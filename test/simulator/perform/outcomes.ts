/** Counts how the product has responded to each route. */
import type { Reply } from '../world/client.ts';
import type { World } from '../world/model.ts';

export const countOutcome = ({ outcomes }: World, route: string, { status, code }: Reply): void => {
  const outcome = status < 400 ? 'ok' : (code ?? `${status}`);
  const counts = outcomes.get(route) ?? new Map<string, number>();
  outcomes.set(route, counts.set(outcome, (counts.get(outcome) ?? 0) + 1));
};

export const hasSucceeded = ({ outcomes }: World, route: string): boolean =>
  outcomes.get(route)?.has('ok') === true;
