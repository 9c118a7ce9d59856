export { giveApproval } from './command.ts';
export { findApproval, requirePerson } from './find.ts';
export {
  approvalPolicySchema,
  delegationSchema,
  emergencyApprovalSchema,
  retrospectiveSchema,
} from './responses.ts';
