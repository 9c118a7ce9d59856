/** A migration's activities in memory: every step passes unless a test says else, and what was asked is written down. */

import type {
  CopyActivities,
  LaneResult,
  MigrationActivities,
  MigrationReportActivities,
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import type { ApprovalActivities } from '@perennial/definitions/platform/approval/activities';
import { addRows, noRows } from '@perennial/domain/delivery/migration/accounts/rules';
import type {
  MigrationEvent,
  MigrationRecord,
  RowCounts,
} from '@perennial/domain/delivery/migration/run/rules';
import { joined, sinceOf } from '@perennial/domain/platform/flow/parts/rules';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { anApproval, aPolicy } from '@perennial/testkit/flow/an-approval';
import { planning } from '../office-hours.ts';
import { signedByName } from '../signed-by-name.ts';

export type Step = keyof MigrationStepActivities;
type Called = { no: string; table?: string; tables?: string[]; load?: string };
type Scripted = (of: Called) => Promise<StepResult | undefined> | StepResult | undefined;
export type Tables = NonNullable<StepResult['tables']>;

export const passed: StepResult = { verdict: 'passed', findings: [] };
const caughtUp: StepResult = { ...passed, counts: { applied: 1, lagMs: 5, caughtUp: 1 } };

const rounds: readonly Step[] = [
  'startDelta',
  'applyDelta',
  'lastDelta',
  'stopDelta',
  'applyReverse',
  'closeReverse',
  'returnWrites',
];

export const twoTables: Tables = [
  { name: 'items', wave: 0, rows: 100 },
  { name: 'lots', wave: 1, rows: 500 },
];

const counts = { read: 1, written: 1, quarantined: 0, merged: 0 } as const;

export const scriptedMigration = () => {
  const asked: string[] = [];
  const steps_ = new Map<Step, Scripted>();
  const records = new Map<string, MigrationRecord>();
  const events = new Map<string, MigrationEvent[]>();
  const turns = new Map<string, number>();
  const copied = new Map<string, RowCounts>();
  let tables: (no: string) => Tables = () => twoTables;
  let plan: (of: Called) => Promise<void> | void = () => undefined;
  let lane: (of: Called & { lane: number }, turn: number) => Promise<LaneResult> | LaneResult = (
    _,
    turn,
  ) => ({
    ...counts,
    chunks: 1,
    done: turn >= 2,
  });

  const answer =
    (step: Step) =>
    async (of: Called): Promise<StepResult> => {
      asked.push([of.no, step, ...(of.table === undefined ? [] : [of.table])].join(' '));
      const said = await steps_.get(step)?.(of);
      if (said) return said;
      if (step === 'probe') return { ...passed, tables: tables(of.no) };
      if (of.tables) return { ...passed, accounts: of.tables.map((name) => ({ name, ...counts })) };
      return rounds.includes(step) ? caughtUp : passed;
    };
  const stepActivities: MigrationStepActivities = {
    probe: answer('probe'),
    profile: answer('profile'),
    prepareRehearsal: answer('prepareRehearsal'),
    endRehearsal: answer('endRehearsal'),
    setPace: answer('setPace'),
    copyTables: answer('copyTables'),
    verifyTables: answer('verifyTables'),
    checkLoad: answer('checkLoad'),
    compareAll: answer('compareAll'),
    verifyTable: answer('verifyTable'),
    verifyInvariants: answer('verifyInvariants'),
    startDelta: answer('startDelta'),
    applyDelta: answer('applyDelta'),
    watchSlot: answer('watchSlot'),
    stopDelta: answer('stopDelta'),
    freeze: answer('freeze'),
    barrier: answer('barrier'),
    lastDelta: answer('lastDelta'),
    verifyTouched: answer('verifyTouched'),
    setSequences: answer('setSequences'),
    startReverse: answer('startReverse'),
    flip: answer('flip'),
    smoke: answer('smoke'),
    unflip: answer('unflip'),
    unfreeze: answer('unfreeze'),
    applyReverse: answer('applyReverse'),
    closeReverse: answer('closeReverse'),
    stopReverse: answer('stopReverse'),
    checkReverse: answer('checkReverse'),
    returnWrites: answer('returnWrites'),
    freezeTarget: answer('freezeTarget'),
    findLiveSystem: answer('findLiveSystem'),
    unfreezeTarget: answer('unfreezeTarget'),
    verifyReverse: answer('verifyReverse'),
    deliver: answer('deliver'),
    reconcile: answer('reconcile'),
    checkFiles: answer('checkFiles'),
    checkTarget: answer('checkTarget'),
    clearStaging: answer('clearStaging'),
    discardLoad: answer('discardLoad'),
  };

  const reportActivities: MigrationReportActivities = {
    sealReport: async ({ no }) => {
      asked.push(`${no} sealReport`);
      return { hash: 'f'.repeat(64) };
    },
  };

  const copyActivities: CopyActivities = {
    planTable: async (of) => {
      asked.push(`${of.no} planTable ${of.table} ${of.load}`);
      await plan(of);
      return { read: 0, written: 0, quarantined: 0, merged: 0, done: false };
    },
    copyLane: async (of) => {
      const key = `${of.no}/${of.load}/${of.table}`;
      const turn = (turns.get(key) ?? 0) + 1;
      const took = await lane(of, turn);
      turns.set(key, turn);
      // A script says what its turn did; as the ledger, the answer has what all of them did.
      const total = addRows(copied.get(key) ?? noRows, took);
      copied.set(key, total);
      return { ...took, ...total };
    },
  };

  const flowActivities: Pick<MigrationActivities, 'draftGateApproval' | 'checkRisk' | 'projectMigration'> &
    ApprovalActivities = {
    draftGateApproval: async ({
      tenant,
      no,
      approval,
      gate,
      attempt,
      planHash,
      planVersion,
      author,
      openedAt,
    }) => {
      asked.push(`${no} draftGateApproval ${gate}`);
      return anApproval({
        tenant,
        no: approval,
        gate,
        attempt,
        subject: { type: 'migration', id: no },
        record: { type: 'migration-plan', id: no, version: planVersion, hash: planHash },
        author,
        openedAt,
        seq: 0,
        policy: aPolicy({ seats: [{ role: 'qa', count: 1 }], need: 1 }),
        workflow: { id: approvalWorkflowId(tenant, approval) },
      });
    },
    checkRisk: async ({ approval }) =>
      approval.startsWith('signed') ? { by: 'qiu' } : { refused: 'nobody has signed it' },
    projectMigration: async (projection, ...parts) => {
      const { no } = projection.record;
      const stored = records.get(no);
      const since = sinceOf(parts);
      if (since !== undefined && since !== stored?.rev) return 'unknown';
      const { record, events: written } = joined(projection, parts, stored && { record: stored, events: [] });
      const known = events.get(no) ?? [];
      events.set(no, [...known, ...written.filter((e) => known.every((k) => k.seq !== e.seq))]);
      if ((records.get(no)?.rev ?? -1) <= record.rev) records.set(no, record);
      return 'written';
    },
    ...signedByName,
    ...planning,
  };

  return {
    activities: {
      flow: flowActivities,
      io: { ...stepActivities, ...reportActivities },
      copy: { ...stepActivities, ...copyActivities },
    },
    /** `no step table`, in the order they began. */
    asked: (no: string): string[] =>
      asked.filter((a) => a.startsWith(`${no} `)).map((a) => a.slice(no.length + 1)),
    record: (no: string): MigrationRecord => {
      const found = records.get(no);
      if (!found) throw new Error(`${no} was never written`);
      return found;
    },
    has: (no: string): boolean => records.has(no),
    kinds: (no: string): string[] => (events.get(no) ?? []).map((e) => e.kind),
    events: (no: string): MigrationEvent[] => events.get(no) ?? [],
    /** For one run only: others of the file go their way. */
    on: (no: string, step: Step, does: Scripted): void => {
      const before = steps_.get(step);
      steps_.set(step, (of) => (of.no === no ? does(of) : before?.(of)));
    },
    tables: (no: string, of: Tables): void => {
      const before = tables;
      tables = (one) => (one === no ? of : before(one));
    },
    plan: (no: string, does: (of: Called) => Promise<void> | void): void => {
      const before = plan;
      plan = (of) => (of.no === no ? does(of) : before(of));
    },
    lane: (
      no: string,
      does: (of: Called & { lane: number }, turn: number) => Promise<LaneResult> | LaneResult,
    ): void => {
      const before = lane;
      lane = (of, turn) => (of.no === no ? does(of, turn) : before(of, turn));
    },
  };
};
export type ScriptedMigration = ReturnType<typeof scriptedMigration>;
