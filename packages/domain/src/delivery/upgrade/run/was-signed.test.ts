import { expect, test } from 'vitest';
import type { UpgradeRecord } from './rules.ts';
import { wasSigned } from './was-signed.ts';

type Approval = UpgradeRecord['approvals'][number];
const asked = (planHash: string, state: Approval['state'], gate: Approval['gate'] = 'plan'): Approval => ({
  gate,
  planHash,
  state,
  attempt: 1,
  no: 'U-1.plan.1',
  policy: 'p',
  at: 1,
  mayNotExecute: [],
});

test.each<[string, Approval[], boolean]>([
  ['nobody was asked', [], false],
  ['asked for', [asked('a', 'pending')], false],
  ['signed', [asked('a', 'approved')], true],
  ['being carried out', [asked('a', 'executing')], true],
  ['signed for another plan', [asked('b', 'executing')], false],
  ['carried out, and replaced since', [asked('a', 'executing'), asked('b', 'pending')], true],
  ['refused, and signed when asked again', [asked('a', 'rejected'), asked('a', 'approved')], true],
  ['withdrawn', [asked('a', 'withdrawn')], false],
  ['the freeze is not signed for', [asked('a', 'executing'), asked('a', 'pending', 'pass-freeze')], false],
])('%s', (_, approvals, is) => expect(wasSigned({ approvals }, 'a')).toBe(is));
