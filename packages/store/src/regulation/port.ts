import type { Regulation } from '@perennial/domain/regulation/rules';
import type { Scope } from '@perennial/domain/scope/rules';

/**
 * Draws one unit of compliance per customer, once. Call it before creating the regulation: a stored one draws nothing.
 * @throws EntitlementsRefused
 */
export type DrawForRegulation = (
  scope: Scope,
  regulation: Pick<Regulation, 'id' | 'openedAt'>,
  customers: string[],
) => Promise<void>;
