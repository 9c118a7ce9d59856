import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Assessment } from '../rules.ts';

/** What is signed, as canonical JSON. The customer's decisions come later and are not part of it. */
export const assessmentText = (of: Assessment): string => {
  const { no, version, kind, contract, customer, customerName, site, siteName, timeZone, from, to } = of;
  const { figures, summary, topics, findings, currency, hours } = of;
  return canonicalText({
    v: 1,
    no,
    version,
    kind,
    contract,
    customer,
    customerName,
    site,
    siteName,
    timeZone,
    from,
    to,
    figures,
    summary,
    topics,
    findings,
    currency,
    hours,
  });
};
