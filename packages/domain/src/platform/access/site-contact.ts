/** A site's contact reads those sites and the tickets that name them, but not the rest of their customer. */
import type { Scope, SiteContact } from '../../scope/rules.ts';
import type { Action } from './matrix.ts';

/** Add a permission only when all that it reads is limited to the contact's sites, or belongs to no customer. */
export const siteContactActions: readonly Action[] = [
  'session.own',
  'ticket.open',
  'ticket.read',
  'command:messages',
  'command:accept',
  'command:rate',
  'command:reopen',
  'command:correct',
  'command:cc',
  'attachment.read',
  'attachment.write',
  'self-service.use',
  'inbox.read',
  'lookup.read',
  'article.read',
  'article.vote',
  'release.read',
  'calendar.read',
  'contract.read',
  'availability.read',
  'health-check.read',
  'assessment.read',
  'change.read',
  'notice.acknowledge',
  'field-work.read',
  'field-work.confirm',
  'customization.read',
  'customization.request',
];

/** The part of a scope that follows from where somebody is listed. `sites` is absent if their customer lists them. */
export const listedAt = ({ sites, email, phone }: Partial<SiteContact>): Pick<Scope, 'siteContact'> =>
  sites ? { siteContact: { sites, email, phone } } : {};

/** False only for a site's contact whom none of these sites lists. */
export const readsAnySite = (
  { siteContact }: Pick<Scope, 'siteContact'>,
  sites: readonly string[],
): boolean => !siteContact || sites.some((site) => siteContact.sites.includes(site));
