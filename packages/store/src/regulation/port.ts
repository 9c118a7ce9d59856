import type { Regulation } from '@perennial/domain/regulation/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Delivery } from '../delivery/port.ts';

export interface RegulationRepository {
  /**
   * Draws one unit of compliance per customer, once; call it before `add`. A stored regulation draws nothing more.
   * @throws EntitlementsRefused
   */
  draw(scope: Scope, regulation: Pick<Regulation, 'id' | 'openedAt'>, customers: string[]): Promise<void>;
  /** One that is there already stays as it is, and is answered. */
  add(scope: Scope, regulation: Omit<Regulation, 'tenant' | 'rev'>): Promise<Regulation>;
  /** Undefined when absent; a customer sees those that concern it. */
  get(scope: Scope, id: string): Promise<Regulation | undefined>;
  /** By the day they take effect. */
  list(scope: Scope): Promise<Regulation[]>;
  /** Once; again answers what was said first. Undefined where there is no such document. */
  documentDone(
    scope: Scope,
    of: { regulation: string; document: string },
    how: { at: number; note: string },
  ): Promise<Regulation | undefined>;
  /** Of every vendor: those of which not everything is done. */
  open(): Promise<Regulation[]>;
  /** What was noticed of it, with the letters that tell; nothing where it has changed since. */
  note(
    regulation: Regulation,
    what: Pick<Regulation, 'completedAt' | 'warnedDays'>,
    letters: Delivery[],
  ): Promise<void>;
}
