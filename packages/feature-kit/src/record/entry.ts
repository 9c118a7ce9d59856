/** One shape for records of any type, as the inbox, the command palette and the timeline list them. */

import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { TicketTurn } from '@perennial/domain/desk/ticket/turn/rules';
import {
  fieldValue,
  idOf,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import type { Task } from '@perennial/domain/platform/record/task';
import type { Scope } from '@perennial/domain/scope/rules';
import { inLocale, type Locale } from '@perennial/messages/translate';

export type Entry = {
  kind: string;
  kindName: string;
  no: string;
  title: string;
  /** A path in the console. */
  link: string;
  customer?: string | undefined;
  site?: string | undefined;
  openedAt?: number | undefined;
};

export type Work = Entry &
  Task & {
    /** Tells apart the tasks of one record. A snooze ends when it changes. */
    part?: string;
    level?: Level;
    summary?: string;
    turn?: TicketTurn;
    /** The event that holds a ticket's last public message. */
    lastSeq?: number;
    /** For work that neither an owner nor a permission assigns. */
    isMine?: boolean;
    isForCustomer?: boolean;
  };

/** Undefined if the record has no page for this reader. */
export const entryOf = <R extends StoredRecord>(
  type: RecordType<R>,
  record: R,
  reader: Scope,
  locale: Locale,
): Entry | undefined => {
  const { page, name: kind, labels } = type;
  if (!page || page.isVisible?.(record, reader) === false) return undefined;
  const kindName = labels[locale].singular;
  const title = page.title?.(record, reader) ?? kindName;
  return {
    kind,
    kindName,
    no: idOf(type, record),
    title: typeof title === 'string' ? title : inLocale(title, locale),
    link: page.link(record),
    customer: record.customer,
    site: fieldValue(record, 'site')?.toString(),
    openedAt: record.openedAt,
  };
};
