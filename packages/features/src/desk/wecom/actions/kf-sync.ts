/** Fetches the messages of WeChat customer service. The cursor moves only together with the messages that it covers. */

import { type KfFailure, kfNicknames, readKfPage } from '@perennial/channels/wecom/kf-messages';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { backOffMs } from '@perennial/domain/time/back-off';
import { errorText } from '@perennial/messages/coded-error';
import { type Poller, poll } from '@perennial/service-kit/poll';
import type { KfSync } from '@perennial/store/desk/wecom/row';
import { contentOf, type KfDeps, recallDraft } from './kf-drafts.ts';

export type KfSyncDeps = KfDeps & { holder: string };

type Account = OpenChannel<'wecom-kf'>;

const leaseMs = 15_000;
const tokenMs = 9 * 60_000;
/** Finds the messages whose callback was lost, for example while intake was down. */
const idleMs = 300_000;
const maxBackOffMs = 60_000;
/** After so many failed syncs in a row, a file that cannot be fetched no longer holds up the messages behind it. */
const maxFileFailures = 5;

/** Moves the delivery to its next channel, or else reports the failure on its ticket. */
const handleFailure = async (
  { store, now }: KfSyncDeps,
  account: Account,
  { user, msgid, reason }: KfFailure,
): Promise<void> => {
  const delivery = await store.kfChats.deliveryOf(account.tenant, user, msgid);
  if (delivery) await store.deliveries.fallBack(delivery, { channel: 'wecom-kf', error: reason, at: now() });
};

/** Returns whether there are more pages. */
const syncPage = async (deps: KfSyncDeps, account: Account, sync: KfSync): Promise<boolean> => {
  const { store, api, now, logger } = deps;
  const { tenant, id: source } = account;
  const token = sync.token && now() - sync.token.at < tokenMs ? sync.token.value : undefined;
  const before = await store.channels.cursor(account);
  const { messages, failures, recalls, cursor, hasMore } = await readKfPage(api, account, {
    cursor: before,
    token,
  });
  const users = messages.map(({ user }) => user);
  const names =
    users.length === 0
      ? undefined
      : await kfNicknames(api, account, users).catch((err: unknown) => {
          logger.warn(
            { err, tenant, channel: source },
            'failed to fetch WeChat nicknames; going on without them',
          );
          return undefined;
        });
  const drafts: InboundDraft[] = [];
  for (const failure of failures) await handleFailure(deps, account, failure);
  let receivedAt = 0;
  for (const message of messages) {
    const { id: externalId, user: address } = message;
    const name = names?.get(address);
    const at = Math.min(message.at || now(), now());
    // WeCom's times are whole seconds, and messages are processed in the order of this one.
    receivedAt = Math.max(receivedAt + 1, at);
    drafts.push({
      channel: 'wecom',
      source,
      externalId,
      receivedAt,
      from: { address, verified: true, ...(name && { name }) },
      replyTo: { channel: 'wecom-kf', address },
      ...(await contentOf(deps, account, message, sync.failures < maxFileFailures)),
    });
    // Before the message is stored, so that its answer finds the chat open.
    await store.kfChats.heard(account, { ...message, at });
  }
  for (const recall of recalls) drafts.push(await recallDraft(deps, account, recall, drafts));
  await store.inbound.accept(tenant, drafts, cursor === undefined ? undefined : { source, value: cursor });
  return hasMore && cursor !== before;
};

const syncAccount = async (deps: KfSyncDeps, sync: KfSync): Promise<boolean> => {
  const { store, now, logger, holder } = deps;
  const account = await store.channels.open(sync, 'wecom-kf');
  if (!account?.enabled) {
    await store.wecomCallbacks.removeSync(sync);
    return false;
  }
  if (!(await store.channels.lease(account, holder, leaseMs))) return false;
  try {
    const hasMore = await syncPage(deps, account, sync);
    await store.channels.report(account);
    await store.wecomCallbacks.reschedule(sync, { dueAt: now() + (hasMore ? 0 : idleMs), failures: 0 });
    return hasMore;
  } catch (e) {
    const error = e instanceof Error ? e.message : String(e);
    logger.warn(
      { tenant: sync.tenant, channel: sync.id, error },
      'failed to fetch WeChat messages; will retry',
    );
    await store.channels.report(account, errorText(e));
    const dueAt = now() + backOffMs(sync.failures, { maxMs: maxBackOffMs });
    await store.wecomCallbacks.reschedule(sync, { dueAt, failures: sync.failures + 1 });
    return false;
  }
};

/** Returns a poller's work: one page of each account that is due. It is true while there are more pages. */
export const kfSyncWork = (deps: KfSyncDeps): (() => Promise<boolean>) => {
  const { store, now } = deps;
  let listAt = 0;
  return async () => {
    if (now() >= listAt) {
      await store.wecomCallbacks.ensureSyncs(await store.channels.enabled('wecom-kf'));
      listAt = now() + 60_000;
    }
    const due = await store.wecomCallbacks.dueSyncs();
    return (await Promise.all(due.map((sync) => syncAccount(deps, sync)))).includes(true);
  };
};

export const runKfSync = (deps: KfSyncDeps): Poller => {
  const { queues } = deps.store;
  const sync = kfSyncWork(deps);
  const intervalMs = 500;
  return poll({
    // An account stays due while another process holds its lease.
    work: async () => (await sync()) || Math.max(intervalMs, await queues.dueInMs('kfSyncs')),
    wakeUps: queues.wakeUps('kfSyncs'),
    intervalMs,
    onError: (err) =>
      deps.logger.warn({ err }, 'failed to read which WeChat accounts have messages; will retry'),
  });
};
