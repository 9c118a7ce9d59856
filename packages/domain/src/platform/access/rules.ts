/** Which role may do what over HTTP. One table per kind of procedure; the services check it before they act. */

import type { CommandName } from '../../desk/ticket/rules.ts';
import { permissions } from '../../generated/features.ts';
import type { Role } from '../../scope/rules.ts';

export const staff = ['agent', 'lead', 'engineer'] as const satisfies Role[];
export const anyone = ['agent', 'lead', 'engineer', 'customer'] as const satisfies Role[];

/** The roles that may open a ticket. `ticket/access.ts` limits QA and project managers to their own afterwards. */
export const requesters = [...anyone, 'qa', 'project-manager', 'customer-owner'] as const satisfies Role[];

/** Whoever follows the work: what they see is bounded by their scope. */
export const readers = requesters;

/** Except the bookkeeper, who sees only money. */
export const everybody = [
  ...readers,
  'administrator',
  'security-administrator',
  'auditor',
] as const satisfies Role[];

export const authors = [...staff, 'qa', 'project-manager', 'administrator'] as const satisfies Role[];

/** Beside the staff. */
export const signers = [
  'qa',
  'customer-owner',
  'project-manager',
  'security-administrator',
] as const satisfies Role[];

export const mayCommand: Record<CommandName, readonly Role[]> = {
  'acknowledge': staff,
  'triage': staff,
  'assign': staff,
  'respond': staff,
  'answer': staff,
  'retype': staff,
  'set-fields': staff,
  'correct': requesters,
  'start': staff,
  'workaround': staff,
  'updates': staff,
  'messages': requesters,
  'record-customer-message': staff,
  'mark-read': staff,
  'hold': staff,
  'resume': staff,
  'priority': staff,
  'propose-fix': staff,
  'approve': ['lead'],
  'verify': staff,
  'rollback': staff,
  'accept': requesters,
  'close': staff,
  'reopen': requesters,
  'cancel': staff,
  'alert-ended': staff,
  'attach-clock': staff,
  'stop-clock': staff,
  'log-work': staff,
  'retarget': [],
  'tag': staff,
  'watch': staff,
  'cc': requesters,
  'link': staff,
  'unlink': staff,
  'major-incident': staff,
  'merge': staff,
  'absorb': [],
  'delivery-failed': [],
  'delivery-settled': [],
  'rate': ['customer', 'customer-owner'],
};

const platform = {
  'ticket.open': requesters,
  'ticket.read': [...readers, 'auditor', 'administrator'],
  'ticket.import': ['lead', 'administrator'],
  // All of the vendor's tickets, with internal notes and attachments.
  'ticket.export': ['lead', 'administrator'],
  'ticket.bulk': staff,
  'paging.read': [...staff, 'administrator'],
  'saved-reply.read': [...staff, 'administrator'],
  'saved-reply.write': [...staff, 'administrator'],
  'major-incident.read': [...staff, 'qa', 'project-manager', 'administrator'],
  'major-incident.write': staff,
  // The chat and self-diagnosis.
  'self-service.use': ['customer', 'customer-owner'],
  // An administrator uploads the attachments of imported tickets.
  'attachment.write': [...requesters, 'administrator'],
  'attachment.read': [...readers, 'auditor'],
  'article.read': [...readers, 'administrator', 'auditor'],
  'article.history': [...authors, 'auditor'],
  'article.write': authors,
  'article.publish': ['lead', 'qa', 'administrator'],
  'article.vote': readers,
  'register.read': [...staff, 'qa', 'project-manager', 'administrator', 'auditor'],
  'register.write': ['lead', 'administrator'],
  'contract.read': [...readers, 'administrator', 'auditor', 'bookkeeper'],
  'contract.write': ['lead', 'administrator'],
  'calendar.read': [...readers, 'administrator', 'auditor'],
  'calendar.write': ['lead', 'administrator'],
  'entitlement.read': [...readers, 'administrator', 'auditor', 'bookkeeper'],
  // Amendments, quarterly reports and annual reviews. A vendor can withhold them from `customer`; see `fee.ts`.
  'fee.read': [...readers, 'administrator', 'auditor'],
  'fee.export': [...readers, 'administrator', 'auditor'],
  'credit.read': [...readers, 'administrator', 'auditor', 'bookkeeper'],
  'credit.write': ['lead', 'administrator', 'bookkeeper'],
  'credit.end-dispute': ['customer', 'customer-owner'],
  'credit.dispute': ['lead', 'administrator', 'customer', 'customer-owner'],
  // The better level in place of the money is the customer's to take.
  'credit.choose': ['lead', 'administrator', 'customer', 'customer-owner'],
  // A bookkeeper reads only those about money; see `fee.ts`.
  'approval.read': [...everybody, 'bookkeeper'],
  'approval.request': [...staff, 'project-manager'],
  // Who may sign which approval, its policy says; a delegate may hold any of these roles.
  'approval.sign': [...anyone, ...signers],
  // Four eyes bar the author and whoever approved; the approval itself knows them.
  'approval.execute': staff,
  'key.manage': ['administrator', 'security-administrator'],
  // Let an API key act in the name of one of the customer's people.
  'key.authorise': ['customer-owner'],
  'hook.alert': staff,
  'check-set.read': [...readers, 'administrator', 'auditor'],
  'check-set.propose': ['engineer', 'lead'],
  'inbound.read': staff,
  'inbound.triage': staff,
  // Submit a received mail, as a gateway does.
  'inbound.email': staff,
  'on-call.read': authors,
  // One's own duty; with `register.write`, anybody's.
  'on-call.change': authors,
  'channel.read': ['lead', 'administrator'],
  'channel.manage': ['administrator'],
  'delivery.read': [...staff, 'administrator', 'auditor'],
  'delivery.replay': ['lead', 'administrator'],
  'report.read': [...readers, 'administrator', 'auditor'],
  // As a file.
  'report.export': [...readers, 'administrator', 'auditor'],
  // For good.
  'report.seal': ['lead', 'project-manager'],
  // What is done about a report, by whom and when.
  'improvement.write': ['lead', 'qa', 'project-manager'],
  // Only one's own.
  'improvement.complete': authors,
  // Tickets drawn for review, and the signatures for them.
  'oversight.read': ['lead', 'qa', 'project-manager', 'administrator', 'auditor'],
  // Whoever worked on the ticket is refused, whatever their role.
  'oversight.sign': ['lead', 'qa', 'project-manager'],
  'webhook.manage': ['lead', 'administrator'],
  'security.read': ['security-administrator'],
  'security.review': ['security-administrator'],
  'audit.read': ['auditor', 'administrator', 'security-administrator'],
  // What was lost is on record for good: not a matter for whoever runs the store.
  'audit.restore': ['security-administrator'],
  'secret.manage': ['administrator', 'lead'],
  'data-key.rotate': ['security-administrator'],
  // Temporal UI does not separate customers, so only the vendor's people read it. Encoding is for sending signals.
  'codec.decode': [...staff, 'project-manager'],
  'codec.encode': staff,
  // A customer's owner gets the bundle of that customer alone.
  'audit.export': ['auditor', 'administrator', 'security-administrator', 'customer-owner'],
  // Of the caller alone, whoever that is.
  'session.own': [...everybody, 'bookkeeper'],
  'person.read': ['lead', 'administrator', 'security-administrator', 'auditor'],
  'person.manage': ['administrator'],
  // Whoever resets a second factor is not who lets the person sign again.
  'person.confirm': ['security-administrator'],
  // One of them asks, another one confirms.
  'person.erase': ['administrator', 'security-administrator'],
  'auditor.grant': ['administrator', 'security-administrator'],
  // It names who may sign in as whom; whoever puts its client secret is somebody else.
  'identity-provider.manage': ['security-administrator'],
  'migration.read': [...readers, 'administrator', 'auditor'],
  'upgrade.read': [...readers, 'administrator', 'auditor'],
  // Write a plan of an upgrade, open one, plan its remaining waves anew.
  'upgrade.plan': ['engineer', 'lead'],
  // No site begins without the signatures for exactly its plan, whoever starts the run.
  'upgrade.operate': ['engineer', 'lead'],
  // Report a manual step. The step names the role that may.
  'upgrade.report': readers,
  // Let a finding pass.
  'upgrade.accept': ['lead', 'qa'],
  // Look into databases, write a plan, open a run.
  'migration.plan': ['engineer', 'lead'],
  // What needs more than one of them is approved: the run asks for it and refuses whoever signed it.
  'migration.operate': ['engineer', 'lead'],
  // Tell a run of a signature that accepts what a check found.
  'migration.accept-risk': ['lead', 'qa'],
  // Rows that are held back, as the customer's database holds them.
  'migration.rows': ['engineer', 'lead', 'qa'],
  'migration.fix': ['engineer', 'lead'],
  'migration.waive': ['lead', 'qa'],
  'release.read': [...readers, 'administrator', 'auditor'],
  'release.write': ['engineer', 'lead', 'administrator'],
  // Versions, windows and plans of sites.
  'fleet.read': [...readers, 'administrator', 'auditor'],
  'change.read': [...readers, 'administrator', 'auditor'],
  'change.write': staff,
  // Agents at sites: whoever registers one gets its keys.
  'site-agent.manage': ['lead', 'administrator'],
  // Say that a customer knows of a change to come.
  // Our people, too, for a customer who has said so by telephone.
  'notice.acknowledge': [...anyone, 'customer-owner', 'project-manager'],
  // Queues, outboxes and workers.
  'system.read': ['lead', 'administrator', 'security-administrator'],
} as const;

export type Procedure = keyof typeof platform | keyof typeof permissions;

/** A module that declares a permission of the platform is a compile error. */
export const mayCall: Record<Procedure, readonly Role[]> = {
  ...platform,
  ...(permissions satisfies object & { [Taken in keyof typeof platform]?: never }),
};

export const procedures = Object.keys(mayCall) as Procedure[];
