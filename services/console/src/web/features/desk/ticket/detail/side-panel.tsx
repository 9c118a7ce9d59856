import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { useMe } from '../../../../api/me.ts';
import { SupportPanel } from '../../../billing/field-work/index.ts';
import { SimilarRecords } from '../../article/index.ts';
import { useDraft } from '../composer/use-draft.ts';
import { withFile } from '../files/use-uploads.ts';
import type { TicketDetail } from '../queries.ts';
import { Clocks } from './clocks.tsx';
import { Properties } from './facts.tsx';
import { LinkedTickets } from './linked.tsx';
import classes from './page.module.css';
import { PagingHistory } from './paging.tsx';
import { People } from './people.tsx';
import { Surroundings } from './related.tsx';
import { RequestDetails } from './request-details.tsx';

/** A component of its own, because it renders again with each keystroke in the reply box. */
const Suggestions = ({ ticket }: { ticket: TicketDetail }) => {
  const [, edit] = useDraft(ticket.no, ticket.seq);
  const insert = (more: string, added: MessageAttachment[]): void =>
    edit(({ text, files }) => ({ text: `${text}\n\n${more}`.trim(), files: added.reduce(withFile, files) }));
  return (
    <SimilarRecords
      no={ticket.no}
      onInsert={ticket.next.includes('updates') ? insert : undefined}
      solved={ticket.state === 'resolved' || ticket.state === 'closed'}
    />
  );
};

export const SidePanel = ({ ticket }: { ticket: TicketDetail }) => {
  const isStaff = useMe().customer === undefined;
  return (
    <div className={classes.side}>
      <Clocks ticket={ticket} />
      <RequestDetails ticket={ticket} />
      <People ticket={ticket} />
      <PagingHistory ticket={ticket} />
      <SupportPanel ticket={ticket} />
      <LinkedTickets ticket={ticket} />
      {isStaff ? <Suggestions ticket={ticket} /> : null}
      <Properties ticket={ticket} />
      <Surroundings ticket={ticket} />
    </div>
  );
};
