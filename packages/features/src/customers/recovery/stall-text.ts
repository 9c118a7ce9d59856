/** How a stall is described in the inbox, in mail and by `perennial doctor`. */
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { Stall } from '@perennial/store/platform/watchdog/port';

const pages: Record<string, string> = {
  'ticket': 'tickets',
  'approval': 'approvals',
  'migration': 'migrations',
  'copy-table': 'migrations',
  'upgrade': 'upgrades',
  'wave': 'upgrades',
  'site-upgrade': 'upgrades',
};

/** `link` is a path in the console. */
export type StallText = Record<'name' | 'problem' | 'remedy' | 'link', string>;

export const stallText = ({ id, fault, obstacle = 'needsOperator' }: Stall, locale: Locale): StallText => {
  const t = mailMessages(locale);
  const [kind = '', , ...parts] = id.split('/');
  const page = pages[kind];
  return {
    name: parts.join(' ') || 'Temporal',
    problem: t(`stall.${fault}`),
    remedy: t(kind === 'desk' ? 'stallRemedy.desk' : `stallRemedy.${obstacle}`),
    link: page ? `/${page}/${encodeURIComponent(parts[0] ?? '')}` : '/admin?tab=system',
  };
};
