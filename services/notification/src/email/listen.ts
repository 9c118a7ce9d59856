/** Keeps a connection to every enabled mailbox whose lease this process holds. */
import { randomUUID } from 'node:crypto';
import { openMailbox } from '@perennial/channels/email/imap';
import { mailboxError } from '@perennial/channels/email/mailbox-error';
import { withPreset } from '@perennial/domain/desk/channel/kinds/email';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { backOffMs } from '@perennial/domain/time/back-off';
import { type Poller, poll } from '@perennial/service-kit/poll';
import { resume } from './cursor.ts';
import { retryDeferred } from './deferred.ts';
import { type DrainDeps, drainMailbox, type Reading, saveCursor } from './drain.ts';

export type ListenDeps = DrainDeps & { allow: readonly string[] };

export type Pace = {
  /** How often channels are checked for changes and leases are renewed. */
  reloadMs: number;
  leaseMs: number;
  /** How often a mailbox is checked without a sign from the server, which may not support IDLE. */
  checkMs: number;
  /** The first pause after a failure. It doubles up to 60 times this; after a refused login it is 300 times this. */
  retryMs: number;
};

const usualPace: Pace = { reloadMs: 2_000, leaseMs: 15_000, checkMs: 20_000, retryMs: 1_000 };

const listen = (deps: ListenDeps, channel: OpenChannel<'imap'>, pace: Pace): Poller['stop'] => {
  const { store, now, logger, allow } = deps;
  const failures = new Map<string, number>();
  let reading: Reading | undefined;
  let [attempts, retryAt, reportedAt] = [0, 0, 0];
  let retry: NodeJS.Timeout | undefined;
  const connect = async (signal: AbortSignal): Promise<Reading> => {
    const stored = await store.channels.cursor(channel);
    const mailbox = await openMailbox(channel, { allow, signal, onChange: () => poller.wake() });
    reading = { channel, mailbox, failures, cursor: resume(stored, channel.settings, mailbox, now()) };
    await saveCursor(deps, reading, reading.cursor);
    return reading;
  };
  const fail = async (cause: unknown): Promise<void> => {
    const { message, text, needsAdministrator } = mailboxError(cause, channel.settings);
    const pause = needsAdministrator
      ? 300 * pace.retryMs
      : backOffMs(attempts++, { firstMs: pace.retryMs, maxMs: 60 * pace.retryMs });
    [retryAt, reportedAt] = [performance.now() + pause - 5, 0];
    retry = setTimeout(poller.wake, pause);
    reading?.mailbox.close();
    reading = undefined;
    logger.warn(
      { tenant: channel.tenant, channel: channel.id, error: message },
      'failed to read the mailbox; will retry',
    );
    await store.channels.report(channel, text);
  };
  const poller: Poller = poll({
    intervalMs: pace.checkMs,
    onError: (err) => logger.warn({ err, channel: channel.id }, 'failed to record the health of the mailbox'),
    async work(stopping) {
      if (performance.now() < retryAt) return false;
      try {
        const current = reading ?? (await connect(stopping));
        await drainMailbox(deps, current, stopping);
        const error = await retryDeferred(deps, current);
        if (!current.mailbox.isOpen()) {
          current.mailbox.close();
          reading = undefined;
        }
        attempts = 0;
        if (now() - reportedAt >= pace.checkMs) {
          await store.channels.report(channel, error);
          reportedAt = now();
        }
      } catch (error) {
        if (!stopping.aborted) await fail(error);
      }
      return false;
    },
  });
  return async () => {
    await poller.stop();
    clearTimeout(retry);
  };
};

export const runMailboxes = (deps: ListenDeps, given: Partial<Pace> = {}): Pick<Poller, 'stop'> => {
  const { store, logger } = deps;
  const pace = { ...usualPace, ...given };
  const holder = randomUUID();
  const running = new Map<string, { stop: () => Promise<void>; release: () => Promise<unknown> }>();
  const start = async (key: string, ref: { tenant: string; id: string }): Promise<void> => {
    const channel = await store.channels.open(ref, 'imap');
    if (channel)
      running.set(key, {
        stop: listen(deps, { ...channel, settings: withPreset(channel.settings) }, pace),
        release: () => store.channels.lease(ref, holder, 0),
      });
  };
  const onError = (err: unknown): void => logger.warn({ err }, 'failed to load a mail channel; will retry');
  const supervisor = poll({
    wakeUps: store.queues.wakeUps('channels'),
    batchMs: pace.reloadMs,
    intervalMs: pace.reloadMs,
    onError,
    async work() {
      const held = new Map<string, { tenant: string; id: string }>();
      const enabled = await store.channels.enabled('imap');
      for (const channel of enabled)
        if (await store.channels.lease(channel, holder, pace.leaseMs))
          held.set(JSON.stringify([channel.tenant, channel.id, channel.rev, channel.settings]), channel);
      for (const [key, { stop }] of running) if (!held.has(key) && running.delete(key)) await stop();
      for (const [key, channel] of held) if (!running.has(key)) await start(key, channel).catch(onError);
      // Leases must be renewed, or taken over.
      return enabled.length > 0 && pace.reloadMs;
    },
  });
  return {
    async stop() {
      await supervisor.stop();
      await Promise.all(
        [...running.values()].map(({ stop, release }) => stop().then(release).catch(onError)),
      );
    },
  };
};
