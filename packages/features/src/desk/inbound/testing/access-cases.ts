/** A waiting message, a call and a channel, and their rows in the tenancy and reason tests. */
import { freshName } from '@perennial/testkit/stack/fresh';
import { receiveInbound } from '../actions/receive.ts';

export const ctiToken = 'a-token-of-the-phone-system';
const cti = { kind: 'cti', name: 'PBX', credentials: { token: ctiToken } };

export const seedInbound = async (world, word) => {
  const { store, scopeOf, clock } = world;
  const from = { address: `${freshName()}@stranger.example`, verified: false };
  const draft = {
    channel: 'email',
    externalId: freshName(),
    receivedAt: clock.now,
    from,
    text: word,
    attachments: [],
  };
  const message = await receiveInbound({ store, now: () => clock.now }, 'north', draft);
  const id = `pbx-${freshName()}`.toLowerCase().replaceAll('_', '-');
  const channel = await store.channels.put(scopeOf('administrator'), {
    ...cti,
    name: word,
    id,
    enabled: true,
    settings: {},
  });
  const event = { event: 'newCall', callId: word, direction: 'in', from: word, to: '400' };
  const call = await store.calls.record(channel, event, clock.now);
  await store.senders.link(scopeOf('agent'), 'wecom', freshName(), { customer: 'acme', name: word });
  const [sender] = await store.senders.links(scopeOf('agent'));
  return { message: message.id, channel: id, call: call.id, sender: sender.id };
};

const row = (route, sample, other, call?) => ({
  route,
  path: ({ inbound }) => route.split(' ')[1].replace(':id', inbound[sample]),
  ...(call && { call }),
  bohai: [403],
  other: [other],
});
const why = { headers: { 'x-reason': 'why' } };

export const tenancyRows = [
  ...['inbound', 'inbound-summary', 'senders', 'calls', 'channels'].map((path) =>
    row(`GET /v1/${path}`, '', 200),
  ),
  row('GET /v1/inbound/:id', 'message', 404),
  row('POST /v1/inbound/:id/adopt', 'message', 404, { body: { customer: 'acme' } }),
  row('POST /v1/inbound/:id/dismiss', 'message', 404, { body: { reason: 'spam' } }),
  row('POST /v1/inbound/:id/confirm-outage', 'message', 404),
  row('DELETE /v1/senders/:id', 'sender', 404, why),
  row('POST /v1/calls/:id/log', 'call', 404, { body: { customer: 'acme', text: 'mine' } }),
  row('PUT /v1/channels/:id', 'channel', 403, { body: cti }),
  row('POST /v1/channels/:id/test', 'channel', 403),
  row('DELETE /v1/channels/:id', 'channel', 403, why),
];

const change = (sample, path, stream, by, fields?) => ({
  change: async ({ world }) => {
    const id = (await seedInbound(world, 'text'))[sample];
    return { path: path.replace(':id', id), by, stream: `${stream}/${id}`, ...(fields && { fields }) };
  },
});

export const reasons = {
  'POST /v1/inbound/:id/adopt': { none: 'it only creates a ticket or a message' },
  'POST /v1/inbound/:id/confirm-outage': { none: 'the message is the reason' },
  'POST /hooks/subscription/:tenant/:token': { none: 'the contact’s own choice is the reason' },
  'POST /hooks/ticket/:tenant/:token/link-form': { none: 'the customer’s own answer is the reason' },
  'POST /hooks/approval/:tenant/:no/:token/link-form': { none: 'the owner’s own answer is the reason' },
  'POST /hooks/document/:tenant/:customer/:kind/:no/:token/link-form': {
    none: 'the customer’s own answer is the reason',
  },
  'POST /hooks/outage/:tenant/:token': { none: 'the confirmation is the reason' },
  'POST /v1/calls/:id/log': { none: 'it only creates a ticket or a message' },
  'POST /hooks/cti/:tenant/:id/:token': { none: 'a report of the phone system' },
  'POST /v1/channels/:id/test': { none: 'it changes only the health display' },
  'POST /v1/inbound/:id/dismiss': change('message', '/v1/inbound/:id/dismiss', 'inbound', 'agent', {}),
  'DELETE /v1/senders/:id': change('sender', '/v1/senders/:id', 'sender', 'agent'),
  'PUT /v1/channels/:id': change('channel', '/v1/channels/:id', 'channel', 'administrator', cti),
  'DELETE /v1/channels/:id': change('channel', '/v1/channels/:id', 'channel', 'administrator'),
};
