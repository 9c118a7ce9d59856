/** The ticket's properties. */

import { Anchor } from '@mantine/core';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { useDuration } from '../../../../parts/duration.ts';
import { Facts } from '../../../../parts/facts.tsx';
import { Instant } from '../../../../parts/instant.tsx';
import { SubjectLink } from '../../../../parts/subject-link.tsx';
import { useAmount } from '../../../contracts/entitlement/index.ts';
import { Stars } from '../conversation/stars.tsx';
import { type TicketDetail, tagsQuery } from '../queries.ts';
import { ListEditor } from './list-editor.tsx';
import { Section } from './section.tsx';

const Drawn = ({ entitlement }: { entitlement: NonNullable<TicketDetail['entitlement']> }) => {
  const t = useT();
  const amount = useAmount();
  const { service, unit, reserved, drawn, billed } = entitlement;
  const parts = [
    drawn === undefined
      ? t('ticket.willDraw', { amount: amount(reserved, unit) })
      : t('entitlement.used', { amount: amount(drawn, unit) }),
    billed && t('entitlement.billed', { amount: amount(billed.units, unit) }),
  ];
  return [t(`service.${service}`), ...parts].filter(Boolean).join(' · ');
};

export const Properties = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(contextMessages);
  const me = useMe();
  const nameOf = useNameOf();
  const duration = useDuration();
  const {
    no,
    context,
    contract,
    links,
    entitlement,
    estimate,
    imported,
    rating,
    tags = [],
    work = [],
  } = ticket;
  const mayTag = me.can('command:tag') && !ticket.milestones.archivedAt;
  const { data: known = [] } = useQuery({ ...tagsQuery, enabled: mayTag });
  const category = ticket.requestKind ?? ticket.class;
  const workedMs = work.reduce((sum, { from, to }) => sum + Date.parse(to) - Date.parse(from), 0);
  return (
    <Section title={t('ticket.details')}>
      <Facts
        rows={[
          [
            t('ticket.tags'),
            (mayTag || tags.length > 0) && (
              <ListEditor
                key="tags"
                no={no}
                command="tag"
                values={tags}
                choices={known.map((value) => ({ value, label: value }))}
                editable={mayTag}
              />
            ),
          ],
          [
            t(ticket.acceptedByStaff ? 'ticket.ratingByStaff' : 'ticket.rating'),
            rating !== undefined && <Stars key="rating" rating={rating} />,
          ],
          [t('newTicket.type'), t(`ticketType.${ticket.type}`)],
          [t('ticketForm.category'), category && t(`category.${category}`)],
          [t('ticket.impact'), s(`value.${ticket.sources.impact}`, { value: t(`impact.${ticket.impact}`) })],
          [t('ticket.urgency'), t(`urgency.${ticket.urgency}`)],
          [t('ticket.levelReason'), ticket.levelReason],
          [t('common.channel'), t(`channel.${ticket.channel}`)],
          [t('common.customer'), me.customer === undefined && nameOf('customers', ticket.customer)],
          [t('common.version'), context.installedVersion],
          [
            t('ticket.estimate'),
            estimate && [duration(estimate.hours * 3_600_000), estimate.note].filter(Boolean).join(' · '),
          ],
          [t('ticket.worked'), workedMs > 0 && duration(workedMs)],
          [
            t('ticket.contract'),
            contract.id && <SubjectLink key="contract" type="contract" id={contract.id} />,
          ],
          [t('ticket.entitlement'), entitlement && <Drawn key="drawn" entitlement={entitlement} />],
          [
            t(ticket.enteredAt ? 'newTicket.reportedAt' : 'ticket.opened'),
            <Instant key="opened" at={imported?.openedAt ?? ticket.openedAt} />,
          ],
          [t('ticket.entered'), ticket.enteredAt && <Instant key="entered" at={ticket.enteredAt} />],
          [
            t('ticket.oldNumber'),
            imported && `${[imported.id, ...(imported.aliases ?? [])].join(', ')} (${imported.source})`,
          ],
          [t('ticket.importedAt'), imported && <Instant key="imported" at={imported.at} />],
        ]}
      />
      {links.temporalSummary ? (
        <Anchor size="xs" py={4} href={links.temporalSummary} target="_blank" rel="noreferrer">
          {t('common.viewInTemporalUi')}
        </Anchor>
      ) : null}
    </Section>
  );
};
