/** What the forms of ticket commands know about their ticket. */

import type { FieldSources } from '@perennial/domain/desk/ticket/context/rules';
import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import type { Field } from '../../../../parts/form/fields.ts';
import type { TicketDetail } from '../queries.ts';

export type FormContext = {
  ticket: Pick<
    TicketDetail,
    | 'type'
    | 'site'
    | 'module'
    | 'clocks'
    | 'changeRecord'
    | 'milestones'
    | 'assignee'
    | 'group'
    | 'level'
    | 'impact'
    | 'offer'
    | 'requestKind'
  > & { sources?: FieldSources };
  /** The user's name. */
  me: string;
  plan?: string | undefined;
  clockName: (name: string) => string;
  /** The customer's other unresolved tickets. */
  siblings: readonly { no: string; level: string; title: string }[];
};

export const accepted = ({ offer }: FormContext['ticket'], command: PostedCommand): string[] =>
  offer?.choices[command] ?? [];

/** A default is left blank, so that sending the form does not make it a fact. */
export const knownValue = (
  ticket: FormContext['ticket'],
  field: 'site' | 'module' | 'impact',
): Pick<Field, 'initially' | 'optional'> =>
  ticket.sources?.[field] === 'unknown' ? { optional: true } : { initially: ticket[field] };
