import { openMailbox } from '@perennial/channels/email/imap';
import type { OpenChannel } from '@perennial/domain/channel/schema';
import type { IntakeDeps } from '../../deps.ts';

/** Logs in and opens the folder, as the listener does. */
export const checkMailbox = async (
  channel: OpenChannel<'imap'>,
  { webhookAllow = [] }: IntakeDeps,
): Promise<void> =>
  (await openMailbox(channel, { allow: webhookAllow, signal: AbortSignal.timeout(25_000) })).close();
