/** The mail gateway and the on-call routes, for the tenancy and reason tests. */
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import type { TenancyRow } from '../../../testing/tenancy-row.ts';

const period = { from: '2026-01-06T00:00:00Z', to: '2026-01-07T00:00:00Z', person: 'li.wei' };
const onRota = (name: string, body: object): TenancyRow => ({
  route: `POST /v1/on-call/:id/${name}`,
  path: () => `/v1/on-call/night/${name}`,
  call: { body },
  bohai: [403],
  other: [404],
});

export const tenancyRows: TenancyRow[] = [
  {
    route: 'POST /v1/inbound/email',
    path: () => '/v1/inbound/email',
    call: { raw: rawMail({ from: 'stranger@mail.example' }), type: 'message/rfc822' },
    bohai: [403],
    other: [200],
  },
  { route: 'GET /v1/on-call', path: () => '/v1/on-call', bohai: [403], other: [200] },
  { route: 'POST /v1/on-call/feed', path: () => '/v1/on-call/feed', bohai: [403], other: [403] },
  onRota('overrides', period),
  onRota('swaps', { shifts: [period, period] }),
  onRota('overrides/cancel', period),
];

const ownDuty = { none: 'people arrange their own duty; the audit trail shows who changed what' };

export const reasons = {
  'POST /v1/inbound/email': { none: 'a gateway passes on what it received' },
  'POST /v1/on-call/feed': { none: 'a person replaces their own calendar address' },
  'POST /v1/on-call/:id/overrides': ownDuty,
  'POST /v1/on-call/:id/swaps': ownDuty,
  'POST /v1/on-call/:id/overrides/cancel': ownDuty,
};
