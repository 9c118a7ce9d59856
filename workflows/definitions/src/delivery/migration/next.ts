/** Lists the commands available to an actor, by validating each with a representative body. */

import {
  type MigrationCommand,
  type MigrationCommandBodies,
  type MigrationCommandName,
  migrationCommands,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRefusal } from '@perennial/domain/delivery/migration/run/refusals/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { refusalOf } from './allow.ts';

const bodiesFor = ({ blockers, terms, planHash }: MigrationRecord): MigrationCommandBodies => {
  const about = ({ table }: { table?: string } = {}) => (table === undefined ? {} : { table });
  const waivable = blockers.find((one) => one.waivable);
  return {
    'start': {},
    'pause': { reason: '' },
    'resume': {},
    // Limits can be set as long as rows are copied, and lifted only where they are set.
    'throttle': { lanes: 1 },
    'abort': { reason: '', skipBlocked: true },
    'retry': about(blockers[0]),
    'accept-risk': { ...about(waivable), finding: waivable?.finding ?? '', approval: '' },
    'edit-plan': { planHash: '', planVersion: 0, terms, reason: '', corrects: { planHash, smoke: false } },
    'reload': { reason: '' },
    'cutover': { checklist: terms.checklist },
    'rollback': { reason: '' },
    'request-sign-off': {},
    'finish-hypercare': {},
    'add-issue': { ticket: '' },
  };
};

/** A run that has ended, or is ending for a reload, can be reloaded without its workflow. */
export const reloadRefusal = (record: MigrationRecord, actor: Actor): MigrationRefusal | undefined => {
  const { outcome, terms, abort, replaces } = record;
  if (outcome === undefined) return abort?.keepsRows ? undefined : refusalFor(record, actor, 'reload');
  if (outcome === 'closed' && !terms.loadOnly) return 'state.over';
  return hasBegunLoad(record) || replaces !== undefined ? undefined : 'state.over';
};

const refusalFor = (
  record: MigrationRecord,
  actor: Actor,
  name: MigrationCommandName,
): MigrationRefusal | undefined => {
  const head = { id: '', actor, receivedAt: 0, requestId: '' };
  const command = { ...head, name, body: bodiesFor(record)[name] } as MigrationCommand;
  return refusalOf({ record, risks: [] }, command);
};

export const nextCommands = (record: MigrationRecord, actor: Actor): MigrationCommandName[] =>
  migrationCommands.filter(
    (name) => !(name === 'reload' ? reloadRefusal(record, actor) : refusalFor(record, actor, name)),
  );
