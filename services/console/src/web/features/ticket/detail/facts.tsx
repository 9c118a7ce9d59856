/** The ticket's properties. */

import { Anchor, Stack } from '@mantine/core';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { useAmount } from '../../entitlement/index.ts';
import type { TicketDetail } from '../queries.ts';
import { useNamesOn } from './names.ts';

const Drawn = ({ entitlement }: { entitlement: NonNullable<TicketDetail['entitlement']> }) => {
  const t = useT();
  const amount = useAmount();
  const { service, unit, period, reserved, drawn, billed } = entitlement;
  const parts = [
    drawn === undefined
      ? t('entitlement.reserved', { amount: amount(reserved, unit) })
      : t('entitlement.used', { amount: amount(drawn, unit) }),
    billed && t('entitlement.billed', { amount: amount(billed.units, unit) }),
  ];
  return [t(`service.${service}`), period, ...parts].filter(Boolean).join(' · ');
};

export const FactTable = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const nameOf = useNameOf();
  const nameOn = useNamesOn(ticket.no);
  const { context, requester, contract, links, entitlement } = ticket;
  return (
    <Stack gap="xs">
      <Facts
        rows={[
          [t('common.site'), context.siteName],
          [t('common.module'), nameOf('modules', ticket.module)],
          [t('common.version'), context.installedVersion],
          [t('common.requester'), requester.name],
          [t('common.assignee'), ticket.assignee && nameOn('people', ticket.assignee)],
          [t('common.supportGroup'), ticket.group && nameOn('groups', ticket.group)],
          [t('ticket.contract'), <SubjectLink key="contract" type="contract" id={contract.id} />],
          [t('ticket.entitlement'), entitlement && <Drawn key="drawn" entitlement={entitlement} />],
          [t('ticket.opened'), <Instant key="opened" at={ticket.openedAt} />],
        ]}
      />
      {links.temporal ? (
        <Anchor size="sm" href={links.temporal} target="_blank" rel="noreferrer">
          {t('common.viewInTemporalUi')}
        </Anchor>
      ) : null}
    </Stack>
  );
};
