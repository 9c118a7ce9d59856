/** Queues each lead's daily digest once; the dispatcher sends it. */

import { digestText } from '@perennial/compose/digest';
import { digestDue } from '@perennial/domain/customers/register/digest';
import type { Person } from '@perennial/domain/customers/register/schema';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Logger } from '@perennial/service-kit/logger';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Store } from '../../../store.ts';
import { digestFacts, type FactsStore } from './facts.ts';
import { digestReaders } from './readers.ts';

export type DigestDeps = {
  store: FactsStore & Pick<Store, 'digests' | 'deliveries'>;
  now: () => number;
  logger: Logger;
};

const queueDigest = async ({ store, now }: DigestDeps, scope: Scope, person: Person): Promise<boolean> => {
  const at = now();
  const due = digestDue(person, at);
  if (!due) return false;
  const { tenant } = scope;
  const id = `digest/${tenant}/${due.day}`;
  // Checked first: gathering the facts is expensive, and most runs find the digest queued.
  if (await store.deliveries.isQueued(id, person.id)) return false;
  const facts = await digestFacts(store, scope, person, { day: due.day, now: at });
  const deliveries = notify({
    id,
    tenant,
    event: 'digest',
    about: `digest-${due.day}`,
    now: at,
    to: [person],
    text: ({ locale }) => digestText(facts, locale),
  });
  return (await store.deliveries.queue(deliveries)) > 0;
};

/** Returns the number of digests queued. One tenant's failure does not block the others. */
export const queueDigests = async (deps: DigestDeps): Promise<number> => {
  const { store, now, logger } = deps;
  let queued = 0;
  for (const tenant of await store.digests.tenants()) {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'digest' };
    try {
      for (const person of await digestReaders(store, scope, now()))
        if (await queueDigest(deps, scope, person)) queued += 1;
    } catch (err) {
      logger.error({ err, tenant }, 'failed to queue the digests; will retry');
    }
  }
  return queued;
};
