import { systemActor } from '@perennial/domain/scope/rules';
import { expect, test } from 'vitest';
import { aTicket, noon } from '../testing/tickets.ts';
import { cardsOf } from './cards.ts';

const store = { calendars: { lookup: async () => () => undefined } } as unknown as Parameters<
  typeof cardsOf
>[0];

test("lists and the live stream show a ticket's tags and major incident to staff only", async () => {
  const record = aTicket({ tags: ['churn-risk'], majorIncident: 'MI-1001' });
  const scope = { tenant: record.tenant, actor: systemActor, requestId: 'test' };
  expect(await cardsOf(store, scope, [record], noon)).toMatchObject([
    { tags: ['churn-risk'], majorIncident: 'MI-1001' },
  ]);
  const forCustomer = await cardsOf(store, { ...scope, customer: record.customer }, [record], noon);
  expect(JSON.stringify(forCustomer)).not.toMatch(/churn-risk|MI-1001/);
});
