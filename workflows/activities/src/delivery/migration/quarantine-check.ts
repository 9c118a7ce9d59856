import { countQuarantine } from '@perennial/connectors/database/quarantine/list';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type { OpenRun } from './run-context.ts';

/** Fails on open quarantined rows, which would otherwise be missing from the new system without approval. */
export const quarantineCheck = async (run: OpenRun, table: string): Promise<CheckResult> => {
  const open = (await countQuarantine(run.target, run.run)).filter(
    (q) => q.name === table && q.state === 'open',
  );
  const rows = open.reduce((sum, q) => sum + q.rows, 0);
  return {
    level: 'L0',
    id: 'held-back',
    verdict: rows === 0 ? 'passed' : 'failed',
    ...asEvidence(
      rows === 0
        ? msg('run.quarantineEmpty')
        : msg('run.quarantined', {
            counts: open.map(({ rows, rule }) => msg('run.byRule', { rows, rule })),
          }),
    ),
  };
};
