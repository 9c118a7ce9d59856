import { aReconciliation } from '@perennial/domain/delivery/migration/report/testing/a-reconciliation';
import { aReport } from '@perennial/domain/delivery/migration/report/testing/a-run';
import { expect, test } from 'vitest';
import { reconciliationDocument } from './reconciliation.ts';

test.each([
  ['reconciliation', undefined, /^Signed$/],
  ['reconciliation', 'unchecked', /outstanding/],
  ['reconciliation', 'changed', /no longer matches/],
  ['reconciliation', 'accepted', /accepted as a risk/],
  ['go-no-go', 'unchecked', /^Signed$/],
])('the status of a signed %s with the caveat %s', (gate, signOff, status) => {
  const report = aReport();
  const approval = { ...report.approvals[0], gate, state: 'approved' };
  const issued = { report, reconciliation: aReconciliation(), hash: '', approval, signOff };
  expect(reconciliationDocument(issued, 'en', { nameOf: (_, id) => id }).status.text).toMatch(status);
});
