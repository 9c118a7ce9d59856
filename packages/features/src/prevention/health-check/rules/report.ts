import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { HealthCheck } from '../rules.ts';

/** What the engineer signs, as canonical JSON. Actions on its findings come later and are not part of it. */
export const reportText = (check: HealthCheck): string => {
  const { no, contract, customer, customerName, timeZone, from, openedAt, checklist, results } = check;
  return canonicalText({
    v: 1,
    no,
    contract,
    customer,
    customerName,
    timeZone,
    from,
    to: openedAt,
    checklist,
    results,
  });
};
