import type { SettingsOf } from '@perennial/domain/desk/channel/schema';
import { type Message, msg } from '@perennial/messages/message';

/** A failure in words for the administrator. */
export class MailboxError extends Error {
  readonly text: Message;
  /** Trying again soon will not help, and repeated logins may lock the account. */
  readonly needsAdministrator: boolean;

  constructor(text: Message, needsAdministrator = false, cause?: unknown) {
    super(text.message, { cause });
    this.text = text;
    this.needsAdministrator = needsAdministrator;
  }
}

/** Response codes (RFC 5530) that blame the server's state, not the credentials. */
const busyCodes = ['UNAVAILABLE', 'INUSE', 'LIMIT', 'SERVERBUG'];

export const mailboxError = (error: unknown, { host, port, folder }: SettingsOf<'imap'>): MailboxError => {
  if (error instanceof MailboxError) return error;
  const field = (name: string): unknown => Reflect.get(Object(error), name);
  const detail = String(
    field('responseText') ||
      Reflect.get(Object(field('cause')), 'message') ||
      field('message') ||
      field('code'),
  );
  if (/unsafe login/i.test(detail)) return new MailboxError(msg('email.unsafeLogin'), true, error);
  if (
    field('authenticationFailed') &&
    !busyCodes.includes(String(field('serverResponseCode'))) &&
    field('responseStatus')
  )
    return new MailboxError(msg('email.loginRefused', { detail }), true, error);
  if (field('mailboxMissing')) return new MailboxError(msg('email.noFolder', { folder }), false, error);
  return new MailboxError(msg('email.connectionFailed', { server: `${host}:${port}`, detail }), false, error);
};
