import type { Entry } from '@perennial/feature-kit/record/entry';
import type { Locale } from '@perennial/messages/translate';
import type { texts } from '../messages/en.ts';
import { lookupMessages } from '../messages.ts';

export type PlatformKind = keyof typeof texts;
export type Head = Omit<Entry, 'kind' | 'kindName' | 'link'>;

const pages: Record<PlatformKind, string> = {
  customer: '/customers/*',
  site: '/sites/*',
  person: '/admin?tab=people&person=*',
  contact: '/customers/*',
  'check-set': '/check-sets/*',
  contract: '/contracts/*',
  ticket: '/tickets/*',
  approval: '/approvals/*',
  mention: '/tickets/*',
  'reply-draft': '/tickets/*',
  message: '/triage?message=*',
  article: '/knowledge/*',
  migration: '/migrations/*',
  upgrade: '/upgrades/*',
  change: '/changes/*',
  notice: '/changes?tab=notices',
  release: '/releases/*',
  stall: '/admin?tab=system',
  undelivered: '/admin?tab=deliveries&state=parked',
  credit: '/contracts/*',
};

export const platformEntry = (
  kind: PlatformKind,
  { no, title, customer, site, openedAt }: Head,
  locale: Locale,
): Entry => ({
  kind,
  kindName: lookupMessages(locale)(kind),
  no,
  title,
  customer,
  site,
  openedAt,
  link: pages[kind].replace('*', encodeURIComponent(no)),
});
