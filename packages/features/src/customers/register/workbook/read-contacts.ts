/** The people on a customer's rows. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { msg } from '@perennial/messages/message';
import { codeText, cutNumberMessage, isScientific } from '@perennial/tabular/cell-text';
import { z } from 'zod';
import { flagOf } from '../api/cell-value.ts';
import type { Contact } from '../records.ts';
import type { Column } from './columns.ts';
import type { Findings } from './findings.ts';
import type { Row } from './read.ts';

/** `isListed`: named as a contact, not only as the owner. `rows` are those that name them as a contact. */
export type ContactEntry = {
  contact: Contact;
  cell: string;
  isOwner: boolean;
  isListed: boolean;
  rows: Row[];
};

const ownerRole =
  /^((客户|甲方|企业)?负责人|(授权)?签[署字约]人|老板|总经理|(customer.)?owner|signer|是|yes|y|true|√|✓)$/i;
const emailAddress = z.email();

const contactIn = (
  { values, cell }: Row,
  [nameAt, emailAt, phoneAt]: [Column, Column, Column],
  { fail, note }: Findings,
): Contact | undefined => {
  const [email, second] = halfWidth(values[emailAt] ?? '')
    .toLowerCase()
    .replace(/^mailto:|^[^@]*<|>$/g, '')
    .split(/[\s;,、/]+/)
    .filter(Boolean);
  const phone = codeText(values[phoneAt] ?? '').replaceAll(/\s+/g, ' ');
  if (email && !emailAddress.safeParse(email).success)
    return fail(cell(emailAt), msg('workbook.badEmail', { text: values[emailAt] ?? '' }), 'email');
  if (second) note(cell(emailAt), msg('workbook.firstEmail'));
  if (isScientific(phone)) return fail(cell(phoneAt), cutNumberMessage(phone), 'rounded');
  const name = values[nameAt] ?? email ?? phone;
  if (phone.length > 40) return fail(cell(phoneAt), msg('workbook.tooLong', { max: 40 }));
  if (name.length > 100) return fail(cell(nameAt), msg('workbook.tooLong', { max: 100 }));
  return name ? { name, ...(email && { email }), ...(phone && { phone }) } : undefined;
};

/** Two people of one name differ in their address or number. */
const isOnePerson = (a: Contact, b: Contact): boolean =>
  a.name === b.name &&
  (a.email && b.email ? a.email === b.email : !a.phone || !b.phone || a.phone === b.phone);

export const readContacts = (rows: Row[], findings: Findings): ContactEntry[] => {
  const entries: ContactEntry[] = [];
  for (const row of rows) {
    const contact = contactIn(row, ['contact', 'email', 'phone'], findings);
    if (!contact) continue;
    const subscribed = flagOf(halfWidth(row.values.subscribed ?? ''));
    if (typeof subscribed === 'boolean') contact.subscribed = subscribed;
    else if (subscribed) findings.fail(row.cell('subscribed'), msg('workbook.yesOrNo', { text: subscribed }));
    const isOwner = [row.values.role, row.values.owner].some((text) => ownerRole.test(text ?? ''));
    const known = entries.find((one) => isOnePerson(one.contact, contact));
    if (known)
      Object.assign(known, {
        contact: { ...contact, ...known.contact },
        isOwner: known.isOwner || isOwner,
        rows: [...known.rows, row],
      });
    else entries.push({ contact, cell: row.cell('contact', 'email'), isOwner, isListed: true, rows: [row] });
  }
  for (const row of rows) {
    const isTick = /^(是|否|yes|no|y|n|true|false|√|✓|×)$/i.test(row.values.owner ?? '');
    const contact = isTick ? undefined : contactIn(row, ['owner', 'ownerEmail', 'ownerPhone'], findings);
    if (!contact) continue;
    const cell = row.cell('owner', 'ownerEmail');
    const [known, namesake] = entries.filter((one) => isOnePerson(one.contact, contact));
    if (namesake) findings.fail(cell, msg('workbook.whichOwner', { name: contact.name }), 'ambiguous');
    else if (known) Object.assign(known, { contact: { ...contact, ...known.contact }, isOwner: true });
    else entries.push({ contact, cell, isOwner: true, isListed: false, rows: [] });
  }
  return entries;
};
