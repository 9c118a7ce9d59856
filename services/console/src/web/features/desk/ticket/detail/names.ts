/** Names for the ids that a ticket and its events carry. */

import type { NameOf } from '@perennial/compose/notice';
import { isRule } from '@perennial/domain/scope/rules';
import { automationPages } from '@perennial/features/desk/automation/messages';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../../api/directory.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { type TimelineEvent, ticketQuery } from '../queries.ts';

/** Returns undefined for an unknown id. Customers cannot read the vendor's people, so names also come with the ticket. */
export const useNamesOn = (no: string): NameOf => {
  const nameOf = useNameOf();
  const names = new Map(Object.entries(useQuery(ticketQuery(no)).data?.names ?? {}));
  return (kind, id) => {
    const known = nameOf(kind, id);
    return known === id ? names.get(id) : known;
  };
};

export const useAuthorOf = (no: string): ((event: TimelineEvent) => string) => {
  const t = useT();
  const s = useMessages(automationPages);
  const nameOf = useNamesOn(no);
  return ({ actor: { id, kind, name, role } }) => {
    if (id === 'imported') return name ?? t('timeline.imported');
    if (isRule({ id })) return s('rule.actor', { name: name ?? id });
    if (kind === 'system') return t('role.system');
    return name ?? nameOf('people', id) ?? (role === 'customer' ? t('role.customer') : t('timeline.api'));
  };
};
