import type { UpgradeRecordActivities } from '@perennial/definitions/upgrade/activities';
import { statementOf } from '@perennial/messages/statement';
import { gateApproval } from '../flow/gate-approval.ts';

export const draftUpgradeApproval: UpgradeRecordActivities['draftUpgradeApproval'] = async (asked) =>
  gateApproval(
    'upgrade',
    asked,
    statementOf((t) => t(`upgrade.${asked.gate}`, { title: asked.title, hash: asked.planHash.slice(0, 12) })),
  );
