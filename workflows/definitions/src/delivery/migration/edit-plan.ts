/** Replaces a run's plan. The run restarts unless the edit does not affect the loaded rows. */
import type { MigrationCommandBodies } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { voidAll } from '../../platform/flow/gates.ts';
import { enterPhase } from './advance.ts';
import { catchUpBeforeRetry } from './checks.ts';
import type { About, Draft } from './draft.ts';
import { requestApproval } from './gates.ts';
import { keepsRows } from './keeps-rows.ts';

/** What a correction makes obsolete: whatever is still wrong is found again. Findings about a table's rows stay. */
const withoutObsolete = ({ blockers, phase }: MigrationRecord): MigrationRecord['blockers'] =>
  blockers.filter(({ step, table }) =>
    phase === 'go-no-go' ? table !== undefined : step !== 'checkLoad' && step !== 'approval',
  );

export const editPlan = (draft: Draft, about: About, edit: MigrationCommandBodies['edit-plan']): void => {
  const { record } = draft.state;
  const { planHash, planVersion, terms, reason } = edit;
  const data = { old: record.planHash, new: planHash, version: planVersion };
  const keeps = keepsRows(record, edit);
  if (keeps) {
    catchUpBeforeRetry(draft.state);
    record.copiedBy ??= record.planHash;
    record.blockers = withoutObsolete(record);
  } else Object.assign(record, { blockers: [], risks: [], tables: [], rehearsals: [] });
  Object.assign(record, { planHash, planVersion, terms });
  draft.emit({ ...about, kind: 'plan-edited', reason, data: keeps ? { ...data, keepsRows: true } : data });
  voidAll(draft, 'migration-plan', reason);
  if (!keeps && record.phases.length > 0) enterPhase(draft, 'requirements');
  else if (record.phase === 'approval') requestApproval(draft, 'load');
  else if (record.phase === 'go-no-go') enterPhase(draft, 'delta');
};
