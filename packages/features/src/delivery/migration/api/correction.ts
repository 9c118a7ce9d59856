/** What an edit of a run's plan may change, and which of the plan's faults count then. */

import { explained } from '@perennial/domain/delivery/migration/message';
import {
  isCorrectable,
  loadChanges,
  scopeChanges,
} from '@perennial/domain/delivery/migration/plan/correction';
import { type Plan, phases } from '@perennial/domain/delivery/migration/plan/rules';
import { thresholdFindings } from '@perennial/domain/delivery/migration/quarantine/thresholds';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type FieldFault, invalidField, refusedBy } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';

type Progress = Pick<MigrationRecord, 'phase' | 'tables'>;

const isLoaded = ({ phase }: Progress): boolean => phases.indexOf(phase) >= phases.indexOf('load');

/** @throws DomainError `migration.refused` naming each setting that the load depends on. */
export const requireSameLoad = (record: MigrationRecord, before: Plan, after: Plan): void => {
  const changed = isLoaded(record) ? loadChanges(before, after) : [];
  if (changed.length === 0) return;
  const message = explained('edit.changesLoad', { no: record.no, setting: changed.join(', ') });
  throw refusedBy('migration.refused', 'phase.loaded', message);
};

/** Once the run has written to the databases, they no longer look as a plan must find them before a load. */
export const relevantFaults = (record: MigrationRecord, faults: FieldFault[]): FieldFault[] =>
  isLoaded(record) ? faults.filter(({ path }) => path === '' || isCorrectable(path)) : faults;

/** False if the rehearsal has to be repeated: it compared other things, or would fail the new thresholds. */
export const rehearsalHolds = (record: Progress, before: Plan, after: Plan): boolean => {
  if (isLoaded(record)) return true;
  if (scopeChanges(before, after)) return false;
  return record.phase !== 'approval' || thresholdFindings(after, record.tables).length === 0;
};

export const placeOf = ({ kind, connection, schema = 'public' }: Plan['target']): string =>
  [kind, connection, schema].join();

/** The rows that a plan replaces are in the target of the plan before it. */
export const requireSameTarget = ({ target: before }: Plan, { target, replaces }: Plan): void => {
  if (replaces !== undefined && placeOf(before) !== placeOf(target))
    throw invalidField('/target', 'other', msg('reload.otherTarget', { no: replaces }));
};
