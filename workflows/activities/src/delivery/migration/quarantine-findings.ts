import { parentMissing } from '@perennial/connectors/database/load/late-rows';
import { listQuarantine } from '@perennial/connectors/database/quarantine/list';
import { sheetsFinding, thresholdFindings } from '@perennial/domain/delivery/migration/quarantine/thresholds';
import type { Rejection } from '@perennial/domain/delivery/migration/row/rules';
import type { Finding } from '@perennial/domain/delivery/migration/run/rules';
import { asEvidence, labelled, messageOf, msg, multiline, type Text } from '@perennial/messages/message';
import { clipLines } from '../../platform/flow/capped.ts';
import { accountsOf } from './counts-of.ts';
import { tablePlanOf } from './open-table.ts';
import type { OpenTarget } from './run-context.ts';

const maxSheets = 5;
const rowsPerSheet = 3;

/** A foreign key's own message has generated ids, which are in no sheet. */
export const causeOf = (reason: Rejection): Text => {
  if (reason.rule === parentMissing) return msg('quarantine.sheetOrphan');
  return reason.column ? labelled(reason.column, reason) : messageOf(reason);
};

/** The findings of a rehearsal that quarantined too many rows. For sheets, they name the first rows and their reasons. */
export const quarantineFindings = async (open: OpenTarget): Promise<Finding[]> => {
  const { plan, target, run } = open;
  const accounts = await accountsOf(open);
  const exceeded = thresholdFindings(plan, accounts);
  if (exceeded.length === 0 || plan.source.kind !== 'files') return exceeded;
  const total = sheetsFinding(accounts);
  const findings = [total];
  for (const { name } of accounts.filter(({ quarantined }) => quarantined > 0).slice(0, maxSheets)) {
    const sheet = tablePlanOf(plan, name).from;
    const rows = await listQuarantine(target, { run, name, limit: rowsPerSheet });
    const lines = rows.flatMap(({ sheetRow: line, reasons: [reason] }) => {
      if (!reason) return [];
      const cause = causeOf(reason);
      return line ? msg('quarantine.sheetRow', { sheet, line: `${line}`, cause }) : labelled(sheet, cause);
    });
    if (lines.length > 0)
      findings.push({
        id: total.id,
        verdict: total.verdict,
        table: name,
        ...asEvidence(clipLines(multiline(lines))),
      });
  }
  return findings;
};
