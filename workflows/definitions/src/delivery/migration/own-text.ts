import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type Coded, type Text, toField } from '@perennial/messages/plain';

/**
 * A message that the workflow creates, not an activity. An older run stores no code: a larger record may be written in more parts,
 * which could change the order of the commands in its history.
 */
export const ownText = <Field extends string>(
  { terms }: MigrationRecord,
  field: Field,
  text: Text,
): Coded<Field> => toField(field, terms.storesCodes ? text : { message: text.message });

/** The same for accepted risks and the reasons of cancellations, which got their codes in a later release. */
export const ownReason = ({ terms }: MigrationRecord, text: Text): Text =>
  terms.storesReasonCodes ? text : { message: text.message };
