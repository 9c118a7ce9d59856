/** Rebuilds the state of an upgrade whose workflow was lost. Its waves are restarted beside it. */

import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { english, msg, toField } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import { draftOf } from '../../platform/flow/draft.ts';
import { gateOf, resumeGates } from '../../platform/flow/gates.ts';
import { advance } from './advance.ts';
import { initialState } from './apply.ts';
import { block, type Draft, hasBegun, sendAll } from './draft.ts';
import { handleOutcome } from './results.ts';
import type { WorkflowState } from './state.ts';

type Stored = { sites: readonly SiteUpgrade[]; approvals: readonly Outcome[] };

const isUnderWay = ({ state, outcome }: SiteUpgrade): boolean => state !== 'planned' && outcome === undefined;

const resumeRehearsal = ({ state }: Draft, sites: Stored['sites']): void => {
  const { record } = state;
  if (record.terms.rehearsalGate === 'scratch' && gateOf(record, 'scratch')?.state === 'executing') {
    state.scratchCopy = true;
    state.rehearsal = 'ended';
  }
  if (sites.some((site) => site.wave === 0 && isUnderWay(site))) state.rehearsal = 'running';
};

/** Marks the waves as they will report themselves, so that a command which comes first reaches them. */
const resumeWaves = ({ state: { record }, now }: Draft, sites: Stored['sites']): void => {
  for (const wave of record.waves) {
    const own = sites.filter((site) => site.wave === wave.number);
    // A wave starts its sites while its beginning is being stored.
    if (own.some((site) => isUnderWay(site) || site.stages.length > 0)) wave.startedAt ??= now;
    const open = own.filter(({ outcome }) => outcome === undefined).length;
    if (!hasBegun(wave) || open === 0) continue;
    wave.sites.open = open;
    wave.state = 'stopped';
    wave.stopReason ??= english('upgrade.waveLost');
  }
};

/** An abort or a rollback continues by itself. Any other upgrade that was started waits for a person. */
export const resumeUpgrade = (
  record: UpgradeRecord,
  { sites, approvals }: Stored,
  now: number,
): WorkflowState => {
  const draft: Draft = draftOf(initialState({ record }, { id: record.workflow.id, runId: '' }), now);
  const { abort, rollback, phase, phases } = record;
  if (phase === 'rehearsal') resumeRehearsal(draft, sites);
  resumeWaves(draft, sites);
  for (const outcome of resumeGates(draft, approvals)) handleOutcome(draft, outcome);
  sendAll(draft, { name: 'report' });
  if (abort) sendAll(draft, { name: 'abort', by: abort.by, reason: abort.reason });
  else if (phases.length > 0 && !rollback)
    block(draft, { step: interruptedStep, ...toField('reason', msg('run.interrupted')), waivable: false });
  advance(draft);
  return draft.state;
};
