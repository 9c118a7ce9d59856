import { canonicalize } from '../../../platform/signature/canonicalize.ts';
import type { MigrationReport } from './rules.ts';

/** The report as it is hashed, filed and printed from: RFC 8785, UTF-8. */
export const reportText = (report: MigrationReport): string => canonicalize(report);
