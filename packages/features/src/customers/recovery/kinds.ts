/** What differs between the kinds of record when the store and Temporal are compared. */

import { isOver } from '@perennial/domain/delivery/migration/run/rules';
import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isClosed } from '@perennial/domain/platform/approval/quorum/rules';
import { type HeldRun, heldMessage } from '@perennial/domain/platform/flow/restore-hold/rules';
import type { History } from '@perennial/temporal/history';
import type { Store } from '../../store.ts';
import { type Reconciling, scopeOf } from './context.ts';
import { renumberTicket } from './renumber.ts';
import {
  approvalProjector,
  migrationProjector,
  type Projector,
  type TicketProjection,
  ticketProjector,
  upgradeProjector,
  type Versioned,
} from './replay-projections.ts';
import { type Restart, restartApproval, restartTicket } from './restart.ts';
import { restartMigration, restartUpgrade } from './restart-run.ts';

export type Kind<R extends Versioned, P extends { record: R }> = {
  projector: Projector<R, P>;
  isOpen(record: R, store: Store): boolean | Promise<boolean>;
  restart: Restart<R>;
  /** What the record refers to and the store does not have, each with its remedy. */
  lacks(record: R, store: Store, recovered: boolean): Promise<string[]>;
  /** Stores the record of a workflow whose number is taken under a new one, and returns it. */
  renumber?(context: Reconciling, history: History<{ record: R }, P>): Promise<R>;
};

const kind = <R extends Versioned, P extends { record: R }>(one: Kind<R, P>): Kind<R, P> => one;

const ticket = kind<TicketRecord, TicketProjection>({
  projector: ticketProjector,
  isOpen: async ({ tenant, no }, store) => (await store.tickets.get(scopeOf(tenant), no))?.archived === false,
  restart: restartTicket,
  renumber: renumberTicket,
  async lacks({ tenant, site, contract, attachments }, store, recovered) {
    if (!recovered) return [];
    const scope = scopeOf(tenant);
    const present = attachments.length === 0 ? [] : await store.attachments.exists(scope, attachments);
    return [
      ...((await store.registers.get(scope, 'sites', site))
        ? []
        : [`site ${site} is not in the store; add it again`]),
      ...((await store.contracts.get(scope, contract.id, contract.version))
        ? []
        : [`version ${contract.version} of contract ${contract.id} is not in the store; apply it again`]),
      ...attachments
        .filter((hash) => !present.includes(hash))
        .map((hash) => `attachment ${hash} is lost; upload it again`),
      ...((await store.erasures.anyDone(tenant))
        ? ['it was recovered after persons had been erased; check that it names none of them']
        : []),
    ];
  },
});

const approval = kind({
  projector: approvalProjector,
  isOpen: (record) => !isClosed(record),
  restart: restartApproval,
  async lacks({ tenant, subject, signatures }, store, recovered) {
    const lost: string[] = [];
    if (recovered && subject.type === 'change' && !(await store.changes.get(scopeOf(tenant), subject.id)))
      lost.push(`its change ${subject.id} is lost; do not sign it, and enter the change again`);
    for (const { id, by } of recovered ? signatures : [])
      if (!(await store.signatures.evidence(tenant, id)))
        lost.push(`the evidence of the signature by ${by.id} is lost; record this as a deviation`);
    return lost;
  },
});

const lacksOfRun =
  (of: HeldRun['kind']) =>
  async ({ tenant, no, planHash }: Versioned & { planHash: string }, store: Store): Promise<string[]> => {
    const runs = store[`${of}s`];
    return [
      ...((await runs.plan(tenant, planHash))
        ? []
        : [
            `its plan ${planHash.slice(0, 12)} is lost; opening a run with the same plan file stores it again`,
          ]),
      ...((await runs.restoreHold(tenant, no)) ? [heldMessage({ kind: of, no }).message] : []),
    ];
  };

const migration = kind({
  projector: migrationProjector,
  isOpen: (record) => !isOver(record),
  restart: restartMigration,
  lacks: lacksOfRun('migration'),
});

const upgrade = kind({
  projector: upgradeProjector,
  isOpen: (record) => !isUpgradeOver(record),
  restart: restartUpgrade,
  lacks: lacksOfRun('upgrade'),
});

export const kinds = { ticket, approval, migration, upgrade };
