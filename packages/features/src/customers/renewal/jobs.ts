import { defineJobs } from '../../background.ts';
import { withdrawApproval } from '../../platform/approval/actions/withdraw.ts';
import { coverTicket } from './actions/cover.ts';
import { followRenewal } from './actions/follow.ts';
import { meta } from './meta.ts';

export const jobs = defineJobs(meta, {
  steps: { 'renewal': followRenewal, 'offer-withdrawal': withdrawApproval, 'ticket-cover': coverTicket },
});
