import { openTicket } from '@perennial/domain/desk/ticket/schema';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { initialValues, shownOf, type Values } from '../../../../parts/form/fields.ts';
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

test('a clerk sees three fields before “more”, and what she has not stated is unknown', () => {
  const short = { more: 'More', hasFiles: false, defaults: () => ({ site: 'first', module: 'first' }) };
  const { fields, bodyOf } = newTicketForm(t, { requester, files: null, short });
  const values = { ...initialValues(fields), title: 'Empty list', description: 'Since 08:40' };
  const shown = shownOf(fields, values).filter(({ label }) => label);
  expect(shown.map(({ name }) => name)).toEqual(['title', 'description', 'attachments', 'more']);
  expect(openTicket.parse(bodyOf(values))).toMatchObject({
    requester,
    channel: 'portal',
    unknown: ['site', 'module', 'impact'],
  });
  expect(bodyOf({ ...values, module: 'quality' })).toMatchObject({
    module: 'quality',
    unknown: ['site', 'impact'],
  });
});
