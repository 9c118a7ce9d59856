import { openTicket } from '@perennial/domain/ticket/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import type { Values } from '../../../parts/form/fields.ts';
import { newTicketForm } from './form.ts';

const t = await loadConsoleMessages('en');
const requester = { name: 'Wang Fang', email: 'wang@acme.example', phone: '138 0000 0000' };
const typed: Values = {
  title: 'Picking list empty ',
  description: 'No orders since 08:40',
  site: 'acme-shanghai',
  module: 'inventory',
};

test.each([true, false])('what is filled in is what intake takes (customer: %s)', (isCustomer) => {
  const { fields, bodyOf } = newTicketForm(t, { files: null, ...(isCustomer && { requester }) });
  const initial = Object.fromEntries(fields.map(({ name, initially = '' }) => [name, initially]));
  const body = bodyOf({ ...initial, ...typed, ...(isCustomer ? {} : { name: 'Wang Fang' }) });
  const read = openTicket.safeParse(body);
  expect(read.error?.issues).toBeUndefined();
  expect(read.data).toMatchObject({
    title: 'Picking list empty',
    channel: isCustomer ? 'portal' : 'phone',
    requester: isCustomer ? requester : { name: 'Wang Fang' },
    impact: 'user',
    unknown: ['impact'],
  });
});

test('only a service request is sent with its kind', () => {
  const { bodyOf } = newTicketForm(t, { requester, files: null });
  expect(bodyOf({ type: 'request', requestKind: 'drill' })).toHaveProperty('requestKind', 'drill');
  expect(bodyOf({ type: 'incident', requestKind: 'drill' })).not.toHaveProperty('requestKind');
});
