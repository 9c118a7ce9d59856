/** Upgrade command payloads. Each command is a Temporal update of the same name. Sites have their own commands. */
import type { RollbackParty } from '../../../../contracts/entitlement/rules.ts';
import type { Targeted } from '../../../../platform/flow/identity/rules.ts';
import type { Actor } from '../../../../scope/rules.ts';
import type { UpgradeTerms } from '../terms/rules.ts';

export type UpgradeCommandBodies = {
  'start': Record<never, never>;
  'pause': { reason: string };
  'resume': { note?: string };
  /** Skips unstarted sites, rolls back those in progress and keeps finished ones. */
  'abort': { reason: string };
  /** Retries the blockers that are not about failed sites. */
  'retry': { note?: string };
  /** Accepts a blocker's finding as a risk. */
  'accept': { finding: string; reason: string };
  /** Without `wave`, rolls back all waves and ends the upgrade. `now` ignores maintenance windows. */
  'rollback': { wave?: number; reason: string; now?: boolean; causedBy?: RollbackParty };
  /**
   * Replaces the plan and voids its approvals. Before the rollout the upgrade restarts; later only unstarted waves
   * are affected.
   */
  /** With `basedOn`, it is refused unless that is the hash of the current plan. */
  'replan': { planHash: string; basedOn?: string; planVersion: number; terms: UpgradeTerms; reason: string };
};
export type UpgradeCommandName = keyof UpgradeCommandBodies;

export const upgradeCommands = [
  'start',
  'pause',
  'resume',
  'abort',
  'retry',
  'accept',
  'rollback',
  'replan',
] as const satisfies UpgradeCommandName[];

type Head = Targeted & { id: string; actor: Actor; receivedAt: number; requestId: string };
export type UpgradeEnvelope<N extends UpgradeCommandName = UpgradeCommandName> = Head & {
  name: N;
  body: UpgradeCommandBodies[N];
};
export type UpgradeCommand = { [N in UpgradeCommandName]: UpgradeEnvelope<N> }[UpgradeCommandName];
