import type { MigrationReport } from '@perennial/domain/migration/report/rules';
import type { Section } from '../page/model.ts';
import { signaturesSection } from '../page/signatures.ts';
import type { Formatter } from './format.ts';

/** What a gate asks for may be part of its name: `rows-3898ecd49131`. */
const gateOf = (gate: string): string => gate.replace(/^(rows|risk)-.*$/, '$1');

export const approvalsSection = ({ approvals }: MigrationReport, fmt: Formatter): Section => ({
  ...signaturesSection(
    approvals.map((one) => ({ ...one, title: fmt.name('gate', gateOf(one.gate)) })),
    fmt,
  ),
  lead: fmt.t('approvalsLead'),
});
