import { endedStates } from '@perennial/domain/desk/ticket/rules';
import { operatorScope } from '../../vendor/with-store.ts';
import { type Check, type Context, clientOf, outcomeOf, readUntil } from '../context.ts';
import {
  addKey,
  addPerson,
  cancelTicket,
  neighbourOf,
  prepareSignature,
  reason,
  submitSignature,
} from '../scratch.ts';

const endWork = async (context: Context): Promise<void> => {
  const { api } = await addKey(context, 'lead');
  for (const { no, state } of (await api.get('/v1/tickets')).items)
    if (!endedStates.some((ended) => ended === state)) await cancelTicket(api, no);
  for (const { no } of (await api.get('/v1/approvals', { query: { state: 'pending' } })).items) {
    // The customer's owner signs last, so that seat is still open.
    const owner = await addPerson(context, 'customer-owner');
    await submitSignature(owner, no, await prepareSignature(owner, no, 'reject'));
  }
};

/** Needs only the store, so it works while the services are down. */
const endAccess = async ({ store: { keys, identity }, tenant }: Context): Promise<void> => {
  for (const scope of [tenant, neighbourOf(tenant)].map(operatorScope)) {
    for (const { id } of await keys.list(scope)) await keys.revoke(scope, id, reason);
    for (const { person } of await identity.grants.list(scope))
      await identity.activation.deactivate(scope, person, reason);
    for (const { account } of await identity.logins.list(scope))
      await identity.sessions.revokeAll(scope, account, reason);
  }
};

/** The records and the audit log stay, as the evidence behind the report. */
export const closeScratchVendor = (context: Context): Promise<void> =>
  endWork(context).finally(() => endAccess(context));

export const checkCleanUp: Check<'cleanUp'> = async (context, observe) => {
  const { store, tenant, credentials, countWorkflows } = context;
  await closeScratchVendor(context);
  observe(
    'workflows',
    await readUntil(
      context,
      () => countWorkflows(tenant),
      (count) => count === 0,
    ),
  );
  let usable = credentials;
  const countUsable = async (): Promise<number> => {
    const outcomes = await Promise.all(
      usable.map((secret) => outcomeOf(clientOf(context, secret).get('/v1/me'))),
    );
    usable = usable.filter((_, index) => !outcomes[index]?.startsWith('401'));
    return usable.length;
  };
  observe(
    'credentials',
    await readUntil(context, countUsable, (count) => count === 0),
    `${usable.length} / ${credentials.length}`,
  );
  observe('deliveries', (await store.deliveries.list(operatorScope(tenant), { limit: 100 })).items.length);
};
