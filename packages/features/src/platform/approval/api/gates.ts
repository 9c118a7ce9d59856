import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { changeGate } from '@perennial/domain/delivery/change/approval';
import { gates } from '@perennial/domain/delivery/migration/run/rules';
import { lossGatePrefix } from '@perennial/domain/delivery/upgrade/loss/rules';
import { upgradeGates } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { ApprovalSubject, PlatformSubject } from '@perennial/domain/platform/approval/rules';
import { msg } from '@perennial/messages/message';
import type { Gate } from '../../../gate.ts';
import { gates as moduleGates } from '../../../registry/gates.ts';
import { describeChange } from './basis/change.ts';
import { describeMigration } from './basis/migration.ts';
import { describeTicket } from './basis/ticket.ts';
import { describeUpgrade } from './basis/upgrade.ts';

const oneOf =
  (names: readonly string[]) =>
  (gate: string): boolean =>
    names.includes(gate);

const platformGates: Record<PlatformSubject, Gate> = {
  ticket: {
    reserved: msg('approval.gateOfFix'),
    only: oneOf(['fix']),
    facts: { permission: 'ticket.read', describe: describeTicket },
  },
  contract: { reserved: msg('approval.gateOfEntitlement'), only: oneOf(serviceKeys) },
  migration: {
    reserved: msg('approval.gateOfMigration'),
    only: oneOf(gates),
    facts: { permission: 'migration.read', describe: describeMigration },
  },
  upgrade: {
    reserved: msg('approval.gateOfUpgrade'),
    only: (gate) => oneOf(upgradeGates)(gate) || gate.startsWith(lossGatePrefix),
    facts: { permission: 'upgrade.read', describe: describeUpgrade },
  },
  change: {
    reserved: msg('approval.gateOfChange'),
    only: oneOf([changeGate]),
    facts: { permission: 'change.read', describe: describeChange },
  },
  concession: {
    reserved: msg('concession.ownGate'),
    whyStale: async (store, scope, { no }) =>
      (await store.concessions.isStale(scope, no)) && msg('concession.stale', { no }),
  },
  checkset: {},
  document: {},
};

const allGates: Record<ApprovalSubject, Gate> = { ...platformGates, ...moduleGates };

/** A newer, compatible build may have stored a subject that this one does not know. */
export const gateOf = ({ type }: { type: ApprovalSubject }): Gate => allGates[type] ?? {};
