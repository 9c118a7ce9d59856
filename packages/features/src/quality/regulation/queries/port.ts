import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Regulation } from '../rules.ts';

/**
 * Draws one unit of compliance per customer, once. Call it before creating the regulation: a stored one draws nothing.
 * @throws EntitlementsRefused
 */
export type DrawForRegulation = (
  scope: Scope,
  regulation: Pick<Regulation, 'id' | 'openedAt'> & Metering,
  customers: string[],
) => Promise<void>;
