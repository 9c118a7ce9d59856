import { type AgentRefusal, messageAgeMs } from '@perennial/domain/delivery/upgrade/agent/rules';
import type { SiteAgent } from '@perennial/store/delivery/agent/port';
import type { IntakeDeps } from '../../../api-deps.ts';

/** Why a correctly signed message is refused, if it is. */
export const refusalOf = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  { tenant, id, revokedAt }: SiteAgent,
  message: { id: string; at: number },
): Promise<AgentRefusal | undefined> => {
  if (revokedAt !== undefined) return 'revoked';
  if (Math.abs(now() - message.at) > messageAgeMs) return 'stale';
  const once = `agent-message/${tenant}/${id}/${message.id}`;
  // The id is remembered until the message is stale in any case.
  const isFirst = await store.identity.external.claim(once, now() + 2 * messageAgeMs);
  return isFirst ? undefined : 'replayed';
};
