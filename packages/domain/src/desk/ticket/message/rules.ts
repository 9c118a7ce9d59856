/** The messages of a ticket's conversation, and the files attached to them. */
import type { EventKind } from '../../../platform/notice/rules.ts';

/** A public update, an internal note and a customer's message. Each has `data.text`, and may have `data.attachments`. */
export const messageKinds = [
  'update-posted',
  'note-added',
  'message-received',
] as const satisfies EventKind[];

export const isMessage = (kind: string): boolean => messageKinds.some((one) => one === kind);

type KindAndData = { kind: string; data: Readonly<Record<string, unknown>> };

/** What an agent can pick for a refiled ticket. */
export const isCopyable = (event: KindAndData): boolean => event.kind === 'opened' || isWriting(event);

/** The reply that resolved a question. Its text is `data.summary`. */
export const isAnswer = ({ kind, data }: KindAndData): boolean =>
  kind === 'resolved' && data.answered === true;

/** Whether somebody who is composing a reply should read this event first. */
export const isWriting = (event: KindAndData): boolean =>
  isMessage(event.kind) || event.kind === 'responded' || isAnswer(event);

export const maxAttachments = 20;

/** The name belongs to the message: the same bytes may be attached elsewhere under another. */
export type MessageAttachment = { sha256: string; name: string; type: string; bytes: number };

/** The fields with which a new ticket gets these files. */
export const openingFiles = (
  files: readonly Pick<MessageAttachment, 'sha256' | 'name'>[],
): { attachments: string[]; attachmentNames?: Record<string, string> } => {
  const attachmentNames = Object.fromEntries(files.map(({ sha256, name }) => [sha256, name]));
  return { attachments: Object.keys(attachmentNames), ...(files.length > 0 && { attachmentNames }) };
};

export const attachmentsOf = ({ data }: { data: Readonly<Record<string, unknown>> }): MessageAttachment[] =>
  Array.isArray(data.attachments) ? data.attachments : [];
