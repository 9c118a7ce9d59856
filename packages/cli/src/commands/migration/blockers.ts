/** What blocks a migration, with the commands that resolve it. */

import { locale, named, t } from '@perennial/cli-kit/language';
import { joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { heading } from '@perennial/cli-kit/output/table';
import type { Migration, MigrationBlocker } from '@perennial/client/client';
import { blockedCleanUp } from '@perennial/domain/delivery/migration/run/abort/rules';
import { unmigratedFinding } from '@perennial/domain/delivery/migration/run/rules';
import { labelOrId } from '@perennial/messages/labels';

export const blockerText = ({ step, table, reason }: MigrationBlocker): string => {
  const name = labelOrId(locale(), 'migrationStep', step);
  return labelled(joined(' ', name === step ? named('migrationPhase', step) : name, table), reason);
};

export const retryHint = (no: string): string => t('migration.thenRetry', { no });

const hasQuarantinedRows = ({ finding }: MigrationBlocker): boolean => finding === 'L0.held-back';

const remediesOf = (no: string, blocker: MigrationBlocker): string[] => {
  const { step, table, finding = '' } = blocker;
  const command = (name: string, ...rest: string[]): string =>
    joined(' ', `perennial migrate ${name} ${no}`, ...rest);
  const forTable = table ? `--table ${table}` : '';
  if (hasQuarantinedRows(blocker)) return [command('quarantine list', forTable, '--state open')];
  if (finding.startsWith('quarantine.') || (step === 'checkLoad' && finding !== '') || step === 'smoke')
    return [command('edit-plan', 'FILE --reason TEXT')];
  // Found during the freeze: a table without change capture has changed since it was copied.
  if (step === 'lastDelta' && finding.endsWith('.source'))
    return [t('migration.copiedOnce'), command('retry', forTable), command('abort', '--reason TEXT')];
  if (step === 'rollback') return [command('rollback', '--reason TEXT')];
  if (!blocker.waivable) return [command('retry', forTable)];
  const accept = command('accept-risk', `--finding ${finding}`, forTable);
  // Rows that would be left behind should be reviewed before the risk is accepted.
  const hasRows = finding.startsWith('L0.back.') && finding !== unmigratedFinding;
  return hasRows ? [command('later-writes', forTable), accept] : [accept];
};

export const blockersSheet = ({ no, blockers, abort, next }: Migration): string =>
  lines(
    blockers.length > 0 && heading('blockers'),
    ...blockers.flatMap((one) => [
      `! ${blockerText(one)}`,
      ...remediesOf(no, one).map((remedy) => `    ${remedy}`),
    ]),
    blockedCleanUp({ abort, blockers }) && `    perennial migrate abort ${no} --skip-blocked --reason TEXT`,
    blockers.length > 0 && !abort && next.includes('reload') && `    perennial migrate reload ${no} [FILE]`,
    blockers.some(hasQuarantinedRows) && retryHint(no),
  );
