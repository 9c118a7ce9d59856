/** What is signed of a drill: its plan before it runs, and its report afterwards. */
import { policies } from '@perennial/domain/platform/approval/policies';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Drill } from '../records.ts';

const about = ({ tenant, customer, no }: Drill) => ({
  tenant,
  customer,
  subject: { type: 'drill' as const, id: no },
});

export const planApproval = (drill: Drill) => {
  const { no, site, plan, targets, openedAt } = drill;
  const hash = textHash(canonicalText({ no, site, plan, targets, openedAt }));
  return {
    ...about(drill),
    gate: 'restore',
    policy: policies.customer,
    record: { type: 'drill', id: no, version: 1, hash },
  };
};

export const reportApproval = (drill: Drill, hash: string) => ({
  ...about(drill),
  gate: 'report',
  policy: policies.report,
  record: { type: 'drill-report', id: drill.no, version: 1, hash },
});
