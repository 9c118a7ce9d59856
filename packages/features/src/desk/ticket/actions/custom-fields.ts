/** Validates a ticket's custom fields against its request type. */

import type { CustomValues, RequestType } from '@perennial/domain/desk/request-type/rules';
import { validateValues } from '@perennial/domain/desk/request-type/values';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { OpenTicket } from '@perennial/domain/desk/ticket/schema';
import { invalidField } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** A disabled type stays usable for the tickets that have it, which `current` names. */
const findType = async (
  store: Store,
  scope: Scope,
  no: string | undefined,
  current?: string,
): Promise<RequestType> => {
  if (no === undefined) throw invalidField('/requestType', 'required', msg('requestType.missing'));
  const found = await store.requestTypes.get(vendorOf(scope), no);
  if (found && (found.active || no === current)) return found;
  throw invalidField('/requestType', 'unknown', msg('requestType.unavailable', { no }));
};

/** Returns the request with its request type's `type`, `requestKind` and validated values. */
export const withRequestType = async <Request extends OpenTicket>(
  store: Store,
  scope: Scope,
  { requestType, fields = {}, ...request }: Request,
): Promise<Omit<Request, keyof CustomValues> & CustomValues> => {
  if (requestType === undefined && Object.keys(fields).length === 0) return request;
  const found = await findType(store, scope, requestType);
  const { no, name, type, requestKind } = found;
  const values = validateValues(found, fields, 'all').filter(({ text }) => text !== '');
  return { ...request, type, requestKind, requestType: { no, name }, fields: values };
};

type SetFields = CommandBodies['set-fields'];

export const withValidatedFields = async (
  store: Store,
  scope: Scope,
  record: TicketRecord,
  body: SetFields,
): Promise<SetFields> => {
  const current = record.requestType?.no;
  const found = await findType(store, scope, body.requestType ?? current, current);
  const { no, name, fields } = found;
  const values = validateValues(found, body.fields, 'given');
  return { ...body, validated: { requestType: { no, name }, values, keys: fields.map(({ key }) => key) } };
};
