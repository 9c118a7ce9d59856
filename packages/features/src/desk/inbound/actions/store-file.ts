import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { isProgram, mediaTypeOf } from '../../../platform/attachment/actions/media-type.ts';
import type { Store } from '../../../store.ts';

/** Stores a file that came with an inbound message. Returns undefined for an empty file or a program. */
export const storeFile = async (
  { attachments }: Pick<Store, 'attachments'>,
  tenant: string,
  file: { bytes: Uint8Array; name: string },
): Promise<MessageAttachment | undefined> => {
  const { bytes } = file;
  const type = await mediaTypeOf(bytes);
  if (bytes.length === 0 || isProgram(type)) return undefined;
  const scope: Scope = { tenant, actor: systemActor, requestId: 'inbound' };
  const name = oneLine(file.name, 200) || 'attachment';
  const { sha256 } = await attachments.put(scope, { bytes, type, name });
  return { sha256, name, type, bytes: bytes.length };
};
