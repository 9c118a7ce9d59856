import type {
  ChannelConfig,
  ChannelHealth,
  ChannelKind,
  OpenChannel,
} from '@perennial/domain/desk/channel/schema';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { asText, fromField, msg, type Text, toField } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { textUpdate } from '../../core/text-update.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Entry, entryOf } from '../../platform/audit/entry.ts';
import { cached } from '../../platform/reference/cache.ts';
import { noteReferenceChange } from '../../platform/reference/version.ts';
import { masterKeyNeeded } from '../../platform/secret/key-ring.ts';
import type { Binding, Wrapper } from '../../platform/secret/wrap.ts';
import type { ChannelDraft, ChannelRef } from './port.ts';
import type { ChannelRow, Stored } from './row.ts';

const rowId = ({ tenant, id }: ChannelRef): string => `${tenant}/${id}`;
const bindingOf = ({ tenant, id }: ChannelRef): Binding => ({ purpose: 'channel', tenant, id });

/** The settings were validated against their kind when they were stored. */
const configOf = <K extends ChannelKind>({
  channel,
  okAt,
  failedAt,
  failingSince,
  error,
  ...row
}: ChannelRow): ChannelConfig<K> => {
  const health: ChannelHealth = {
    ...(okAt && { okAt }),
    ...(failedAt && { failedAt }),
    ...(failingSince && { failingSince }),
    ...(error && toField('error', fromField('error', { ...row, error }))),
  };
  return { ...channel, health } as ChannelConfig<K>;
};

export const channelRepository = ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) => {
  const credentialsOf = ({ channel, wrapped }: ChannelRow): object =>
    JSON.parse(Buffer.from(masterKeyNeeded(wrapper).unwrap(bindingOf(channel), wrapped)).toString());
  const audited = (
    scope: Scope,
    action: string,
    { id, rev }: Stored,
    old?: Stored,
    next?: Stored,
    reason?: string,
  ): Entry =>
    entryOf(scope, {
      type: 'channel',
      id,
      rev,
      action,
      at: now(),
      record: next ?? null,
      changes: changesOf(old, next),
      reason,
    });
  return {
    /** Creates or replaces it, with an audit event that holds no credential. */
    put: (scope: Scope, { credentials, ...draft }: ChannelDraft, reason?: string): Promise<ChannelConfig> =>
      transact(async (session) => {
        const { tenant } = scope;
        const _id = rowId({ tenant, id: draft.id });
        const old = await rows.channels.findOne({ _id }, { session });
        if (old) requireReason(reason, msg('channel.exists', { id: draft.id }));
        const channel = { ...draft, tenant, rev: (old?.channel.rev ?? 0) + 1 };
        const secret = Buffer.from(JSON.stringify(credentials));
        const wrapped = masterKeyNeeded(wrapper).wrap(bindingOf(channel), secret);
        // The health was that of the old settings.
        const row = {
          _id,
          tenant,
          channel,
          wrapped,
          ...(old?.cursor !== undefined && { cursor: old.cursor }),
        };
        await rows.channels.replaceOne({ _id }, row, { session, upsert: true, ignoreUndefined: true });
        noteReferenceChange(rows.referenceVersions, session);
        const action = old ? 'channel.updated' : 'channel.created';
        await appendAudit(rows, session, [audited(scope, action, channel, old?.channel, channel, reason)]);
        return configOf(row);
      }),
    list: async ({ tenant }: Scope): Promise<ChannelConfig[]> =>
      (await rows.channels.find({ tenant }).sort({ _id: 1 }).toArray()).map((row) => configOf(row)),
    remove: (scope: Scope, id: string, reason: string): Promise<ChannelConfig | undefined> =>
      transact(async (session) => {
        const row = await rows.channels.findOne({ _id: rowId({ tenant: scope.tenant, id }) }, { session });
        if (!row) return undefined;
        await rows.channels.deleteOne({ _id: row._id }, { session });
        noteReferenceChange(rows.referenceVersions, session);
        await appendAudit(rows, session, [
          audited(scope, 'channel.deleted', row.channel, row.channel, undefined, reason),
        ]);
        return configOf(row);
      }),
    /** The enabled channels of a kind; without a tenant, those of every vendor. */
    async enabled<K extends ChannelKind>(
      kind: K | readonly K[],
      tenant?: string,
    ): Promise<ChannelConfig<K>[]> {
      const filter = {
        ...(tenant !== undefined && { tenant }),
        'channel.kind': { $in: [kind].flat() },
        'channel.enabled': true,
      };
      const read = async () =>
        (await rows.channels.find(filter).sort({ _id: 1 }).toArray()).map((row) => configOf<K>(row));
      return tenant === undefined ? read() : cached(rows, tenant, `channels/${kind}`, read);
    },
    /** With its credentials, enabled or not. Undefined if it does not exist, or is of another kind than the one given. */
    async open<K extends ChannelKind>(ref: ChannelRef, kind?: K): Promise<OpenChannel<K> | undefined> {
      const row = await rows.channels.findOne({ _id: rowId(ref), tenant: ref.tenant });
      if (!row || (kind !== undefined && row.channel.kind !== kind)) return undefined;
      return { ...configOf<K>(row), credentials: credentialsOf(row) } as OpenChannel<K>;
    },
    /** Records for the health display that the channel worked just now, or why it failed. */
    async report(ref: ChannelRef, error?: Text | string): Promise<void> {
      const [_id, at] = [rowId(ref), now()];
      const text = asText(error ?? '');
      const { $set, $unset } = textUpdate('error', { ...text, message: oneLine(text.message, 500) });
      const state = error === undefined ? { okAt: at, failingSince: 0 } : { failedAt: at };
      await rows.channels.updateOne({ _id }, { $set: { ...$set, ...state }, $unset });
      if (error === undefined) return;
      await rows.channels.updateOne(
        { _id, error: { $ne: '' }, failingSince: { $not: { $gt: 0 } } },
        { $set: { failingSince: at } },
      );
    },
    /** Takes or renews the right to listen on the channel, so that one process does at a time. */
    async lease(ref: ChannelRef, holder: string, leaseMs: number): Promise<boolean> {
      const { matchedCount } = await rows.channels.updateOne(
        { _id: rowId(ref), $or: [{ holder }, { heldUntil: { $not: { $gt: now() } } }] },
        { $set: { holder, heldUntil: now() + leaseMs } },
      );
      return matchedCount > 0;
    },
    /** The adapter's position in its source, as last given to `inbound.accept`. */
    cursor: async (ref: ChannelRef): Promise<string | undefined> =>
      (await rows.channels.findOne({ _id: rowId(ref) }))?.cursor,
  };
};
