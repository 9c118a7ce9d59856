import type { ChangeContent, ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';

/** Whoever asks is the author. `body`: what a repeated key has to come with. @throws DomainError `idempotency.conflict` */
export const enterChange = async (
  store: Store,
  scope: Scope,
  content: ChangeContent,
  { key, body, openedAt }: { key: string | undefined; body: unknown; openedAt: number },
): Promise<ChangeRecord> => {
  const { id } = scope.actor;
  const opened = await store.changes.open(scope, {
    content,
    author: { id, name: await nameOf(store, scope, id) },
    openedAt,
    ...(key === undefined ? {} : { request: { key, bodyHash: bodyHash(body) } }),
  });
  if (opened.kind === 'conflict')
    throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
  return opened.record;
};
