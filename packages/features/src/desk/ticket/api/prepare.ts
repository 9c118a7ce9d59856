/** Validates a posted command against the store, and turns it into what the workflow takes. It is the same for any ticket. */

import { isAgent } from '@perennial/domain/desk/ticket/access';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import type { AttachmentRef } from '@perennial/domain/desk/ticket/schema';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { checkAttachments } from '../actions/open-ticket.ts';
import { checkNames } from './check-names.ts';
import type { Posted } from './posted.ts';

export type Prepared = {
  [N in PostedCommand]: { name: N; body: CommandBodies[N]; selfAssign?: true };
}[PostedCommand];

export const withFiles = async <Body extends { attachments?: AttachmentRef[] }>(
  store: Store,
  scope: Scope,
  { attachments: refs = [], ...body }: Body,
): Promise<Omit<Body, 'attachments'> & { attachments?: MessageAttachment[] }> => {
  if (refs.length === 0) return body;
  const hashes = refs.map((ref) => (typeof ref === 'string' ? ref : ref.sha256));
  await checkAttachments({ store }, scope, hashes);
  const files = await store.attachments.describe(scope, [...new Set(hashes)]);
  const attachments = files.map(({ sha256, name = sha256.slice(0, 12), type, bytes }) => {
    const ref = refs[hashes.indexOf(sha256)];
    return { sha256, name: typeof ref === 'object' ? ref.name : name, type, bytes };
  });
  return { ...body, attachments };
};

const checkIncident = async (store: Store, scope: Scope, no: string): Promise<void> => {
  const incident = await store.majorIncidents.get(scope, no);
  if (!incident) throw invalidField('/incident', 'unknown', msg('ticket.incidentNotFound', { no }));
  if (incident.state !== 'open')
    throw invalidField('/incident', 'resolved', msg('ticket.incidentResolved', { no }));
};

export const selfAssignment = async (store: Store, scope: Scope): Promise<Pick<Prepared, 'selfAssign'>> => {
  const { id, kind } = scope.actor;
  const isPerson = kind === 'person' && (await store.registers.get(scope, 'people', id)) !== undefined;
  return isPerson ? { selfAssign: true } : {};
};

export const prepare = async (store: Store, scope: Scope, posted: Posted): Promise<Prepared> => {
  await checkNames(store, scope, posted);
  switch (posted.name) {
    case 'messages': {
      const body = await withFiles(store, scope, posted.body);
      // Agents cannot speak as the customer by accident: that takes `record-customer-message`.
      return isAgent(scope)
        ? { name: 'updates', body: { ...body, visibility: 'public' } }
        : { name: 'messages', body };
    }
    case 'updates':
      return { name: posted.name, body: await withFiles(store, scope, posted.body) };
    case 'record-customer-message':
      return { name: posted.name, body: await withFiles(store, scope, posted.body) };
    case 'acknowledge':
    case 'respond':
    case 'start':
      return { ...posted, ...(await selfAssignment(store, scope)) };
    case 'answer':
      return {
        name: posted.name,
        body: await withFiles(store, scope, posted.body),
        ...(await selfAssignment(store, scope)),
      };
    case 'triage':
      return { name: posted.name, body: { ...posted.body, isJudged: true } };
    case 'priority':
      return { name: posted.name, body: { ...posted.body, isJudged: true } };
    case 'major-incident':
      if (posted.body.incident !== undefined) await checkIncident(store, scope, posted.body.incident);
      return posted;
    default:
      return posted;
  }
};
