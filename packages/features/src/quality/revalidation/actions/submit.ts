import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import { msg } from '@perennial/messages/message';
import { packTextType } from '@perennial/store/platform/attachment/move';
import type { Store } from '../../../store.ts';
import { currentPack, scopeOf } from '../queries/pack.ts';
import { progressOf } from '../rules/compose.ts';
import type { Note, Revalidation } from '../rules.ts';
import { whyStale } from './stale.ts';

/** Fixes the pack's text as its next edition. The job then requests the signature. */
export const submission = async (
  store: Store,
  old: Revalidation,
  remark?: Note,
): Promise<Edit<Revalidation>> => {
  const { no, state, editions } = old;
  const action = 'submitted';
  const stale = await whyStale(store, old);
  if (stale) throw new DomainError('record.illegalTransition', stale);
  if (state === 'awaitingSignature' || state === 'signed') return { record: old, action };
  const { pack, text, hash } = await currentPack(store, { ...old, remark });
  const { outcome, at: installedAt } = pack.installation;
  if (state !== 'open' || outcome === undefined || installedAt === undefined)
    throw new DomainError('record.illegalTransition', msg('revalidation.notEnded', { no }));
  const progress = progressOf(pack);
  if (progress.openDeviations > 0)
    throw new DomainError(
      'record.illegalTransition',
      msg('revalidation.openDeviations', { no, count: progress.openDeviations }),
    );
  if (progress.missing > 0 && !remark)
    throw invalidField('/remark', 'missing', msg('revalidation.remarkRequired', { count: progress.missing }));
  await store.attachments.put(scopeOf(old), {
    bytes: new TextEncoder().encode(text),
    type: packTextType,
    name: `${no}.json`,
  });
  const edition = {
    number: pack.edition,
    hash,
    version: pack.protocol.to,
    conclusion: pack.conclusion,
    installedAt,
  };
  return {
    record: {
      ...old,
      state: 'awaitingSignature',
      remark,
      progress,
      editions: [...editions, edition],
    },
    action,
  };
};
