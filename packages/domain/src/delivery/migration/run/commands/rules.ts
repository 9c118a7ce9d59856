/** What each command of a run carries; one update of the same name each. */
import type { RollbackParty } from '../../../../contracts/entitlement/rules.ts';
import type { Targeted } from '../../../../platform/flow/identity/rules.ts';
import type { Actor } from '../../../../scope/rules.ts';
import type { Limits } from '../rules.ts';
import type { RunTerms } from '../terms/rules.ts';

export type MigrationCommandBodies = {
  'start': Record<never, never>;
  'pause': { reason: string };
  'resume': { note?: string };
  /** Replaces earlier manual limits. `off` restores the plan's. */
  'throttle': Limits & { off?: boolean; note?: string };
  /** Before the flip; everything done so far is undone. `skipBlocked`: a blocked abort continues without that step. */
  'abort': { reason: string; skipBlocked?: boolean };
  /** `table`: a table whose copy stopped or whose check failed. Without it, retries the other blockers. */
  'retry': { table?: string; note?: string };
  /** Signed for exactly this finding: `approval` is the number of an approval bound to it, or the id of a signature. */
  'accept-risk': { table?: string; finding: string; approval: string };
  /**
   * What was signed for the old plan is void. `corrects`: the new plan loads the same rows as the one with this hash, and
   * `smoke` says whether its smoke checks differ. Without it the run starts over, which is possible only before the load.
   */
  'edit-plan': {
    planHash: string;
    planVersion: number;
    /** The edit is refused unless this is the hash of the current plan. */
    basedOn?: string;
    terms: RunTerms;
    reason: string;
    corrects?: { planHash: string; smoke: boolean };
  };
  /** Before the load, the run starts over under `restart`, which may be the same plan. Later it ends and keeps its rows. */
  'reload': { reason: string; restart?: { planHash: string; terms: RunTerms } };
  /** `checklist`: every id of the plan's list. */
  'cutover': { checklist: string[] };
  /** After the flip. */
  'rollback': { reason: string; causedBy?: RollbackParty };
  /** After a trial load: asks the customer to sign its reconciliation. */
  'request-sign-off': Record<never, never>;
  'finish-hypercare': { note?: string };
  /** A ticket that belongs to the run. */
  'add-issue': { ticket: string };
};
export type MigrationCommandName = keyof MigrationCommandBodies;

export const migrationCommands = [
  'start',
  'pause',
  'resume',
  'throttle',
  'abort',
  'retry',
  'accept-risk',
  'edit-plan',
  'reload',
  'cutover',
  'rollback',
  'request-sign-off',
  'finish-hypercare',
  'add-issue',
] as const satisfies MigrationCommandName[];

type Head = Targeted & { id: string; actor: Actor; receivedAt: number; requestId: string };
export type MigrationEnvelope<N extends MigrationCommandName = MigrationCommandName> = Head & {
  name: N;
  body: MigrationCommandBodies[N];
};
export type MigrationCommand = { [N in MigrationCommandName]: MigrationEnvelope<N> }[MigrationCommandName];
