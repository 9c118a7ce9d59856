import type { Plan } from './rules.ts';
import { isFileSource } from './source-kind.ts';
import { writtenTables } from './written-tables.ts';

/** Where the rows go, and who approves that. The files and the mapping are bound by the reconciliation instead. */
const frameOf = ({ site, source, target, staging, approvals, createTarget }: Plan): string =>
  JSON.stringify([
    site,
    source.kind,
    isFileSource(source) || source.connection,
    [target.kind, target.connection, target.schema],
    staging?.connection ?? 'built-in',
    approvals.load,
    createTarget,
  ]);

/** Whether the load approval of one plan also covers a trial load under a later one. */
export const coversTrialLoad = (approved: Plan, later: Plan): boolean => {
  const named = writtenTables(approved);
  return (
    [approved, later].every(({ notInService, loadOnly }) => notInService && loadOnly) &&
    frameOf(approved) === frameOf(later) &&
    writtenTables(later).every((table) => named.includes(table))
  );
};
