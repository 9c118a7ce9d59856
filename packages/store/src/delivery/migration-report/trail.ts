import type { AuditEvent, JsonValue } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { AuditRepository } from '../../platform/audit/repository.ts';
import type { IssuedFile, ReportTrail } from './port.ts';
import { reportStream } from './row.ts';

const fileOf = ({ at, changes }: AuditEvent): IssuedFile[] => {
  const said = (name: string): JsonValue => changes.find(({ path }) => path === `/${name}`)?.new ?? null;
  const [file, format] = [said('file'), said('format')];
  return typeof file === 'string' && typeof format === 'string' ? [{ file, format, at }] : [];
};

/** Reads a report's audit trail. Empty if the run is outside the scope. */
export const reportTrail =
  ({ rows }: StoreContext, audit: Pick<AuditRepository, 'verify'>) =>
  async ({ tenant, customer }: Scope, no: string): Promise<ReportTrail> => {
    const stream = reportStream(no);
    const found = await rows.audit
      .find({ tenant, stream, ...(customer === undefined ? {} : { customer }) })
      .sort({ seq: 1, _id: 1 })
      .toArray();
    const events = found.map(({ event }) => event);
    const recorded = events.find(({ action }) => action === 'migration-report.sealed')?.record.hash;
    return {
      ...(recorded === undefined ? {} : { recorded }),
      issued: events.flatMap(fileOf),
      ...(await audit.verify(tenant, stream)),
    };
  };
