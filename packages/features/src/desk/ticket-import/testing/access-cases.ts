const path = '/v1/ticket-sheets/import';
const raw = 'id,title,state,opened,site\n1,Printer,closed,2025-06-01,acme-only\n';

export const tenancyRows = [
  { route: `POST ${path}`, path: () => path, call: { raw, type: 'text/csv' }, bohai: [403], other: [422] },
];

export const reasons = { [`POST ${path}`]: { none: 'it only creates' } };
