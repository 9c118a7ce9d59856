import { priceOf } from '@perennial/domain/billing/overage/price';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import type { EntitlementUse, TicketEntitlement } from '@perennial/store/contracts/entitlement/port';
import type { Store } from '../../../store.ts';

const chargeOf = ({ unit, billed, rate }: TicketEntitlement): number | undefined =>
  rate === undefined ? undefined : priceOf(unit, billed, rate);

/** As a ticket shows it: without `billed` nothing of it lies beyond the contract. */
export const ticketEntitlementView = (entitlement: TicketEntitlement) => {
  const { service, unit, period, reserved, drawn, billed, uncovered, settled, rate, currency } = entitlement;
  return {
    service,
    unit,
    period,
    reserved,
    ...(settled ? { drawn } : {}),
    ...(billed > 0 ? { billed: { units: billed, rate, amount: chargeOf(entitlement), currency } } : {}),
    ...(uncovered > 0 ? { uncovered } : {}),
  };
};

/** What a migration, an upgrade or a regulation update holds of each customer's contract. */
export const runEntitlements = async (store: Pick<Store, 'entitlements'>, scope: Scope, no: string) =>
  may(scope, 'entitlement.read')
    ? (await store.entitlements.ofRun(scope, no)).map((held) => ({
        customer: held.customer,
        ...ticketEntitlementView(held),
      }))
    : undefined;

export const entitlementsView = (
  contract: { id: string; version: number; timeZone: string },
  at: number,
  items: EntitlementUse[],
) => ({ contract: { id: contract.id, version: contract.version }, at: isoIn(contract.timeZone)(at), items });
