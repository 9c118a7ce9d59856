import { type CleanUp, cleanUpSteps } from '../run/abort/rules.ts';
import { isKind, type RunEvent } from './trail.ts';

/** Undefined for the aborts of earlier releases, so that their reports keep their hashes. */
export const cleanUpOf = (events: readonly RunEvent[]): CleanUp | undefined => {
  const aborted = events.find(isKind('aborted'));
  const savedRows = aborted?.number('savedRows');
  const calls = events.filter(isKind('abort-called'));
  const skipped = cleanUpSteps.filter((step) => calls.some((one) => one.text('skipped') === step));
  const keepsRows = calls.some((one) => one.text('rows') === 'kept');
  if (savedRows === undefined && !keepsRows && skipped.length === 0) return undefined;
  return {
    ...(savedRows !== undefined && { savedRows }),
    ...(aborted?.text('savedIn') === 'mysql' && { savedInMysql: true }),
    ...(skipped.length > 0 && { skipped }),
    ...(keepsRows && { keepsRows }),
  };
};
