/** Work that a person does, and reports the result of. */

import type { Person } from '../../../platform/signature/rules.ts';
import type { Actor, Role } from '../../../scope/rules.ts';

/** A customer's role means the people of the site's own customer. */
export const performerRoles = [
  'engineer',
  'lead',
  'qa',
  'project-manager',
  'agent',
  'customer',
  'customer-owner',
] as const satisfies Role[];
export type PerformerRole = (typeof performerRoles)[number];

export type Instruction = { role: PerformerRole; instruction: { zh: string; en: string } };

/** A stored attachment. `modifiedAt`: the file's own time, epoch ms, if the uploader's device gave one. */
export type EvidenceFile = { sha256: string; name: string; bytes: number; modifiedAt?: number };

/** Marks a result that Perennial did not measure. */
export type Reported = { by: Person; files: EvidenceFile[] };

type Titled = { id: string; title?: { zh: string; en: string } };
type ManualProbe = { kind: 'manual'; role: PerformerRole; timeoutMs?: number };

export type ManualCheck = Titled & { probe: ManualProbe & Instruction };

/** The person runs the query, or follows the instruction, and uploads the result. */
export type ManualInvariant = Titled & { probe: ManualProbe & Partial<Instruction> & { query?: string } };

export const isInstruction = (work: string | Instruction | undefined): work is Instruction =>
  typeof work === 'object';

export const isManual = <C extends { probe: { kind: string } }>(
  check: C,
): check is Extract<C, { probe: ManualProbe }> => check.probe.kind === 'manual';

/** `copy`: the backup before a rollback. `baseline` and `compare`: an invariant's result before and after. */
export const taskKinds = ['run', 'undo', 'copy', 'version', 'check', 'baseline', 'compare'] as const;
export type TaskKind = (typeof taskKinds)[number];

export const takesResultFile = (kind: TaskKind): boolean => kind === 'baseline' || kind === 'compare';

/** `id`: of the step, check or invariant. `timeoutMs`: when its people are reminded. */
export type TaskTerms = { kind: TaskKind; id: string; role: PerformerRole; timeoutMs: number };

/** A customer's owner may do what its users may. */
export const rolesFor = (role: PerformerRole): PerformerRole[] =>
  role === 'customer' ? [role, 'customer-owner'] : [role];

export const mayPerform = (actor: Actor, role: PerformerRole): boolean =>
  rolesFor(role).some((one) => actor.roles?.includes(one) ?? actor.role === one);

/** A lead can end a task whose people cannot be reached, but never pass it. */
export const mayGiveUp = (actor: Actor, role: PerformerRole): boolean =>
  mayPerform(actor, role) || mayPerform(actor, 'lead');

/** The console page of a site's manual steps. */
export const taskPage = ({ upgrade, site }: { upgrade: string; site: string }): string =>
  `/upgrades/${upgrade}/sites/${encodeURIComponent(site)}`;
