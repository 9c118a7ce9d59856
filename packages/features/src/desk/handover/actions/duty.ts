import type { Obstacle } from '@perennial/domain/platform/erasure/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';

export type HandoverDeps = Pick<UseCaseDeps, 'store' | 'command' | 'now'>;

export type Handover = { deps: HandoverDeps; scope: Scope; to: string; reason: string };

/** Something that a person owns. One without `reassign` ends by itself, or moves with another. */
export type Duty = Obstacle & { reassign?: (handover: Handover) => Promise<unknown> };

/** `scope` reads everything of the vendor, whatever the administrator's own rights are. */
export type Holder = { store: Store; scope: Scope; person: string; now: number };
