import { fenced } from '@perennial/connectors/database/cutover/fence';
import {
  flip,
  hasSwitched,
  type Side,
  sideOf,
  unflip,
  unflipFrozen,
} from '@perennial/connectors/database/cutover/flip';
import {
  freezeDatabase,
  hasFreezeExpired,
  unfreezeDatabase,
  writersOf,
} from '@perennial/connectors/database/cutover/freeze';
import { type CutoverPort, expiryMarginMs } from '@perennial/connectors/database/delivery/cutover-port';
import { cutsOverIntoMysql } from '@perennial/domain/delivery/migration/plan/cuts-over-into-mysql';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { withPort } from './delivery/mirror.ts';
import type { OpenTarget } from './run-context.ts';

export const aliasOf = ({ plan }: OpenTarget): string => plan.cutover?.flip?.alias ?? plan.site;

/** The database that users are switched to. It has the record of which system is in service. */
export type NewSystem = {
  side: () => Promise<Side>;
  hasSwitched: () => Promise<boolean>;
  /** @throws CutoverUndone */
  switchOver: (fence: number) => Promise<void>;
  undoSwitchOver: (fence: number) => Promise<void>;
  freeze: (limitMs: number | undefined) => Promise<void>;
  /** Sessions whose writes the freeze has not waited for. */
  writers: () => Promise<string[]>;
  unfreeze: () => Promise<void>;
  hasFreezeExpired: () => Promise<boolean>;
  /** Ends a rollback, and keeps this system frozen. Returns false and does neither if its freeze has expired. */
  switchBack: (fence: number) => Promise<boolean>;
};

/** What runs inside a fence has a session of its own, because it must not wait for the commit of the fence's transaction. */
const inPostgres = (open: OpenTarget): NewSystem => {
  const { target, run, schema, plan, connect } = open;
  const alias = aliasOf(open);
  return {
    side: () => sideOf(target, alias),
    hasSwitched: () => hasSwitched(target, run),
    async switchOver(fence) {
      // An earlier run that was rolled back has left it frozen.
      await unfreezeDatabase(target);
      await flip(target, run, fence, alias);
    },
    undoSwitchOver: (fence) => unflip(target, run, fence, alias),
    freeze: async (limitMs) =>
      freezeDatabase(await connect(), [], { schema, tables: writtenTables(plan), limitMs }),
    writers: () => writersOf(target),
    unfreeze: () => unfreezeDatabase(target),
    hasFreezeExpired: () => hasFreezeExpired(target),
    switchBack: async (fence) => unflipFrozen(await connect(), run, fence, alias),
  };
};

const inMysql = (open: OpenTarget, port: CutoverPort): NewSystem => {
  const alias = aliasOf(open);
  return {
    side: () => port.side(alias),
    hasSwitched: port.hasSwitched,
    switchOver: (fence) => fenced(open.target, open.run, fence, () => port.switchOver(alias, fence)),
    undoSwitchOver: (fence) => port.undoSwitchOver(alias, fence),
    freeze: port.close,
    writers: async () => [],
    unfreeze: port.reopen,
    hasFreezeExpired: async () => ((await port.gate())?.closedForMs ?? 0) <= expiryMarginMs,
    switchBack: (fence) => port.switchBack(alias, fence),
  };
};

/**
 * MySQL's fences are in staging. So that no late statement can pass one, each step first disconnects the step before it.
 * Check a fence inside `work`, and undo one before the call.
 */
export const withNewSystem = <T>(open: OpenTarget, work: (system: NewSystem) => Promise<T>): Promise<T> =>
  cutsOverIntoMysql(open.plan)
    ? withPort(open, (port) =>
        port.takeOver(open.run).then(() => work(inMysql(open, port.cutover(open.run)))),
      )
    : work(inPostgres(open));
