import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type pg from 'pg';
import { type TableTotals, totalsOf } from '../ledger/totals.ts';
import type { ReadSpec, SourcePort } from '../ports.ts';

/**
 * Compares the ledger's row count with the source's. Run it in the freeze, after the final sync. No other
 * count reveals a row missed by both the copy and change capture.
 */
export const verifyCount = async (
  job: {
    run: string;
    name: string;
    source: SourcePort;
    spec: ReadSpec;
    target: pg.Client;
  },
  known?: TableTotals,
  counted?: bigint,
): Promise<CheckResult> => {
  const head = { level: 'L0', id: 'source-count' } as const;
  const totals = known ?? (await totalsOf(job.target, job.run, [job.name]))[0];
  if (totals === undefined)
    return { ...head, verdict: 'inconclusive', ...asEvidence(msg('verify.noLedger')) };
  const rows = counted ?? (await job.source.count(job.spec));
  return {
    ...head,
    verdict: rows === totals.read ? 'passed' : 'failed',
    ...asEvidence(
      msg(job.spec.where ? 'verify.selectedCount' : 'verify.sourceCount', {
        rows: String(rows),
        read: String(totals.read),
      }),
    ),
  };
};
