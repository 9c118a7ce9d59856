import { type DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { dateText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import type { Context } from 'hono';
import type { Store } from '../../../store.ts';

type StoredFile = NonNullable<Awaited<ReturnType<Store['attachments']['get']>>>;

export const noAttachment = (): DomainError => notFound(msg('attachment.notFound'));

export const findAttachment = async (store: Store, scope: Scope, sha256: string): Promise<StoredFile> => {
  const file = await store.attachments.get(scope, sha256);
  if (file) return file;
  const removedAt = await store.retention.removedAt(scope.tenant, sha256);
  throw removedAt
    ? notFound(msg('attachment.purged', { date: dateText(removedAt, defaultTimeZone) }))
    : noAttachment();
};

export const sendAttachment = (c: Context<AppEnv>, { bytes, meta }: StoredFile, name = meta.name): Response =>
  sendDownload(c, bytes, meta.type, name ?? meta.sha256);
