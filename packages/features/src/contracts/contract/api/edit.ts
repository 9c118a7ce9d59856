/** Turns a whole file into an amendment: what it changes is applied to the terms of its date, and to those that follow. */
import { diffContracts } from '@perennial/domain/contracts/contract/diff';
import { isSameTerm, withChanges } from '@perennial/domain/contracts/contract/merge';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { dateAt } from '@perennial/domain/time/dates';

/** A version as it was written, and the instant from which it is in force. */
export type Written = { version: number; since: number; draft: ContractDraft };

export type Edit = {
  file: ContractDraft;
  effectiveFrom: number;
  /** The version that the file was copied from. Default: the one that it differs from least. */
  editedFrom: number | undefined;
};

const termOf = ({ from, to, timeZone, periods }: ContractDraft) => ({ from, to, timeZone, periods });

/** A file that equals one version states its terms anew, as when an amendment is brought forward or taken back. */
const baseOf = (
  timeline: readonly Written[],
  replaced: Written,
  { file, editedFrom }: Edit,
): ContractDraft => {
  const { from, to } = (timeline.at(-1) ?? replaced).draft;
  // `GET …/source` gives a version with the term that the contract has in the end.
  const sources = timeline.map((one) => ({ ...one, draft: { ...one.draft, from, to } }));
  const named = sources.filter(({ version }) => version === editedFrom);
  const [nearest] = (named.length > 0 ? named : [replaced, ...timeline.toReversed(), ...sources])
    .map(({ draft }) => ({ draft, distance: diffContracts(draft, file).length }))
    .sort((a, b) => a.distance - b.distance);
  return nearest && nearest.distance > 0 ? nearest.draft : replaced.draft;
};

/** The term belongs to the whole contract, so a change of it wins over later amendments. */
const withTermChanges = (onto: ContractDraft, base: ContractDraft, file: ContractDraft): ContractDraft =>
  withChanges(onto, base, { ...base, ...termOf(file) } as ContractDraft);

/**
 * `later` are the following versions that must be written again. Each keeps its own changes, except against an edit from
 * the same day. The last is always among them, so the newest version is the one that takes effect last.
 */
export const applyEdit = (
  timeline: readonly Written[],
  replaced: Written,
  edit: Edit,
): { draft: ContractDraft; later: Written[] } => {
  const { file, effectiveFrom } = edit;
  const base = baseOf(timeline, replaced, edit);
  const draft = withChanges(replaced.draft, base, file);
  const following = timeline.filter(({ since, version }) => since > effectiveFrom && version > 1);
  const later: Written[] = [];
  let [before, amended] = [replaced.draft, draft];
  for (const one of following) {
    const isSameDay = dateAt(file.timeZone, one.since) === dateAt(file.timeZone, effectiveFrom);
    const kept = withChanges(amended, before, one.draft);
    amended = isSameDay ? withChanges(kept, base, file) : withTermChanges(kept, base, file);
    before = one.draft;
    if (!isSameTerm(amended, one.draft) || one === following.at(-1)) later.push({ ...one, draft: amended });
  }
  return { draft, later };
};
