import type { HoldingRow } from './holding-row.ts';
import type { TicketEntitlement } from './port.ts';

export const entitlementOf = ({
  service,
  unit,
  period,
  holding: { reserved, drawn, billed, settled },
  uncovered,
  rate,
  currency,
}: HoldingRow): TicketEntitlement => ({
  service,
  unit,
  period,
  reserved,
  drawn,
  billed,
  uncovered,
  settled,
  ...(rate === undefined ? {} : { rate }),
  ...(currency === undefined ? {} : { currency }),
});
