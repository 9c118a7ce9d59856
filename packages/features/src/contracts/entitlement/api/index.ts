export { meteringOf, withinContracts } from './metering.ts';
export { runEntitlements, ticketEntitlementView } from './view.ts';
