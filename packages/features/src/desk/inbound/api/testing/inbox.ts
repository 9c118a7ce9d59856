/** Intake with customers' contacts, and a way to hand the port a message. */
import { randomUUID } from 'node:crypto';
import { registers } from '@perennial/domain/customers/register/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { openDesk } from '../../../ticket/api/testing/desk.ts';
import { receiveInbound } from '../../actions/receive.ts';

export const openInbox = async (over?) => {
  const desk = await openDesk(over);
  const { store, clock, flow, scopeOf } = desk.world;
  const put = (name, ...rows) =>
    store.registers.put(
      scopeOf('lead'),
      name,
      rows.map((row) => registers[name].parse(row)),
      'test',
    );
  const consultant = { name: 'Consultant', email: 'consultant@example.org' };
  await put(
    'customers',
    {
      id: 'acme',
      name: 'Acme',
      locale: 'en',
      contacts: [{ name: '王芳', email: 'Wang.Fang@acme.example', phone: '+86 21 5555 0101' }, consultant],
    },
    { id: 'bohai', name: 'Bohai', contacts: [{ name: '赵强', email: 'zhao@bohai.example' }, consultant] },
    { id: 'gamma', name: 'Gamma', contacts: [{ name: 'No contract', email: 'it@gamma.example' }] },
  );
  await put('people', {
    id: 'boss',
    name: 'Boss',
    roles: ['lead'],
    contacts: { email: 'boss@vendor.example' },
  });
  const deps = {
    store,
    now: () => clock.now,
    command: (workflowId, envelope) => flow.answer({ workflowId, envelope }),
    logger: createLogger('intake', 'silent'),
  };
  const mail = ({ address = 'wang.fang@acme.example', verified = true, ...over } = {}) => ({
    channel: 'email',
    externalId: randomUUID(),
    receivedAt: clock.now,
    from: { address, verified },
    subject: 'Labels are blank',
    text: 'Since this morning.',
    attachments: [],
    ...over,
  });
  return {
    ...desk,
    deps,
    put,
    mail,
    receive: (over) => receiveInbound(deps, 'north', mail(over)),
    ticket: async (no) => (await desk.li.get(`/tickets/${no}`)).json,
    timeline: async (no) => (await desk.li.get(`/tickets/${no}/timeline`)).json.items,
    deliveries: async (part) =>
      (await store.deliveries.list(scopeOf('lead'), { limit: 500 })).items.filter(({ id }) =>
        id.includes(part),
      ),
  };
};

export type Inbox = Awaited<ReturnType<typeof openInbox>>;
