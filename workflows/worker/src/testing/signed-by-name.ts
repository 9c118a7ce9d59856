import type { ApprovalActivities } from '@perennial/definitions/platform/approval/activities';

/** Approvals without a store: a signature is who made it, and one whose name begins with `no` rejects. */
export const signedByName: ApprovalActivities = {
  verifySignature: async ({ signature, now }) => ({
    signed: {
      id: signature,
      by: { id: signature, name: signature },
      role: 'qa',
      purpose: 'approve',
      meaning: 'approved',
      verdict: signature.startsWith('no') ? 'reject' : 'approve',
      reason: 'read',
      authentication: 'password+totp',
      at: now,
    },
  }),
  projectApproval: async () => undefined,
};
