import type { ServiceClause, ServiceKey } from '../entitlement/rules.ts';
import type { Contract } from './rules.ts';

const isOffered = (clause: ServiceClause | undefined): boolean =>
  clause === undefined || clause.included || clause.atZero !== 'refuse';

/** Of overlapping contracts, the one that work counts under: the named one, else the first that offers the service. */
export const contractForService = (
  inForce: readonly Contract[],
  service: ServiceKey,
  named?: string,
): Contract | undefined =>
  inForce.find(({ id }) => id === named) ??
  inForce.find(({ services }) => isOffered(services?.[service])) ??
  inForce[0];
