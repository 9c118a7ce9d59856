import { vendorOf } from '@perennial/domain/scope/rules';
import { appendAudit } from '../audit/append.ts';
import type { StoreContext } from '../core/context.ts';
import type { PlatformStore } from '../ports.ts';
import { holdingId } from './book.ts';
import type { Draws } from './draws.ts';
import { followAll } from './settle.ts';

type Deps = Parameters<typeof followAll>[3] & Pick<PlatformStore, 'tickets'>;

export const excludePriced =
  (context: StoreContext, deps: Deps): Draws['excludePriced'] =>
  async (session, scope, no, work = no) => {
    const { rows, now } = context;
    const { tenant, actor, requestId } = scope;
    const { modifiedCount } = await rows.holdings.updateOne(
      { _id: holdingId({ tenant, no }) },
      { $addToSet: { priced: work } },
      { session },
    );
    const record = modifiedCount > 0 && (await deps.tickets.get(vendorOf(scope), no))?.record;
    if (!record) return;
    const cause = {
      since: now(),
      at: new Date(now()).toISOString(),
      actor: { id: actor.id, kind: actor.kind },
      cause: { requestId },
    };
    await appendAudit(rows, session, await followAll(context, session, [{ record, cause }], deps));
  };
