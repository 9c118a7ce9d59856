/** Routes over many tickets, called by those whom the tickets do not belong to. */
import type { TenancyRow } from '../../../testing/tenancy-row.ts';

export const tenancyRows: TenancyRow[] = [
  { route: 'GET /v1/ticket-export/table', path: () => '/v1/ticket-export/table', bohai: [200], other: [200] },
  {
    route: 'POST /v1/tickets/:no/apply-reply',
    path: ({ no }) => `/v1/tickets/${no}/apply-reply`,
    call: { body: { reply: 'SR-1001' } },
    bohai: [403],
    other: [404],
  },
  {
    route: 'POST /v1/tickets/:no/refile',
    path: ({ no }) => `/v1/tickets/${no}/refile`,
    call: { body: { site: 'elsewhere', messages: [1] } },
    bohai: [403],
    other: [404],
  },
  {
    route: 'GET /v1/tickets/:no/site-changes',
    path: ({ no }) => `/v1/tickets/${no}/site-changes`,
    bohai: [404],
    other: [404],
  },
  {
    route: 'GET /v1/tickets/:no/deliveries',
    path: ({ no }) => `/v1/tickets/${no}/deliveries`,
    bohai: [403],
    other: [404],
  },
  ...['resend', 'dismiss'].map((end) => ({
    route: `POST /v1/tickets/:no/deliveries/${end}`,
    path: ({ no }) => `/v1/tickets/${no}/deliveries/${end}`,
    call: { body: { address: 'qa@acme.example' } },
    bohai: [403],
    other: [404],
  })),
  ...['actions', 'actions/preview'].map((end) => ({
    route: `POST /v1/tickets/:no/${end}`,
    path: ({ no }) => `/v1/tickets/${no}/${end}`,
    call: { body: { steps: [{ command: 'tag', body: { add: ['ours'] } }] } },
    bohai: [403],
    other: [404],
  })),
  ...[
    ['GET', '', undefined],
    ['POST', '', { body: { text: 'from us' } }],
    ['POST', '/remove', { body: { id: '00000000-0000-4000-8000-000000000000' } }],
  ].map(([method, end, call]) => ({
    route: `${method} /v1/tickets/:no/reply-drafts${end}`,
    path: ({ no }) => `/v1/tickets/${no}/reply-drafts${end}`,
    call,
    bohai: [403],
    other: [404],
  })),
  { route: 'GET /v1/ticket-guesses', path: () => '/v1/ticket-guesses', bohai: [403], other: [200] },
  {
    route: 'GET /v1/ticket-level',
    path: () => '/v1/ticket-level?site=acme-shanghai&module=inventory&impact=user&urgency=low',
    bohai: [422],
    // The other vendor has a site of the same id.
    other: [200],
  },
  { route: 'GET /v1/ticket-tags', path: () => '/v1/ticket-tags', bohai: [200], other: [200] },
  {
    route: 'POST /v1/tickets/bulk',
    path: () => '/v1/tickets/bulk',
    call: { body: { tickets: ['T-1001'], action: 'tag', body: { add: ['ours'] } } },
    bohai: [403],
    other: [200],
  },
  {
    route: 'POST /v1/major-incidents/:no/updates',
    path: () => '/v1/major-incidents/MI-1001/updates',
    call: { body: { text: 'from us' } },
    bohai: [403],
    other: [404],
  },
];

export const reasons = {
  'POST /v1/tickets/:no/deliveries/resend': {
    none: 'the ticket’s timeline records what was sent, and to whom',
  },
  'POST /v1/tickets/:no/deliveries/dismiss': {
    none: 'the ticket’s timeline records who passed the message on',
  },
  'POST /v1/tickets/:no/reply-drafts': { none: 'a draft is no part of the ticket' },
  'POST /v1/tickets/:no/reply-drafts/remove': { none: 'a draft is no part of the ticket' },
  'POST /v1/tickets/:no/refile': { none: 'the cancellation states a fixed reason' },
  'POST /v1/tickets/:no/actions': { none: 'it only sends ordinary ticket commands' },
  'POST /v1/tickets/:no/actions/preview': { none: 'it changes nothing' },
  'POST /v1/tickets/:no/apply-reply': { none: 'it only sends ordinary ticket commands' },
};
