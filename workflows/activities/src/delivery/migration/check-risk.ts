import type { MigrationRecordActivities } from '@perennial/definitions/delivery/migration/activities';
import { refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import { riskRecord } from '@perennial/domain/delivery/migration/run/risk';
import { systemActor } from '@perennial/domain/scope/rules';
import { english } from '@perennial/messages/message';
import type { ApprovalRepository } from '@perennial/store/platform/approval/repository';
import type { StepDeps } from './deps.ts';

export type RiskDeps = { approvals: Pick<ApprovalRepository, 'get'> } & Pick<StepDeps, 'planOf'>;

/**
 * A risk is accepted by an approval that binds exactly this finding with this evidence, signed by the policy that the
 * plan names for it, and by nothing else.
 */
export const checkRisk =
  ({ approvals, planOf }: RiskDeps): MigrationRecordActivities['checkRisk'] =>
  async ({ tenant, approval: no, ...risk }) => {
    const approval = await approvals.get({ tenant, actor: systemActor, requestId: no }, no);
    if (approval === undefined) return { refused: english('approval.notFound', { no }) };
    const wanted = riskRecord(risk);
    const { record, state, signatures, policy } = approval;
    if (record.type !== wanted.type || record.id !== wanted.id || record.hash !== wanted.hash)
      return {
        refused: english('risk.otherSubject', {
          no,
          type: record.type,
          id: record.id,
          hash: record.hash.slice(0, 12),
        }),
      };
    if (state !== 'approved' && state !== 'executing')
      return { refused: english('risk.state', { no, approvalState: state }) };
    const asked = (await planOf(tenant, risk.planHash))?.approvals.waive;
    if (asked === undefined) return { refused: refusals['waive.nobody'].message };
    if (policy.id !== asked)
      return { refused: english('risk.otherPolicy', { no, policy: policy.id, required: asked }) };
    const signer = signatures.find((one) => one.void === undefined);
    return signer === undefined ? { refused: english('risk.noSignature', { no }) } : { by: signer.by.id };
  };
