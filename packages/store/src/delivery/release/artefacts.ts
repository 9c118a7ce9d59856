/** The uploaded files of releases, by their hash. */

import type { Artefact } from '@perennial/domain/delivery/release/rules';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { hashParts, readPart, writePart } from '../../core/file-parts.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { ArtefactUpload } from './port.ts';

const artefactKey = (tenant: string, sha256: string): string => `${tenant}/artefact/${sha256}`;

export const artefactRepository = ({ rows, transact, now }: StoreContext) => {
  const upload = async (tenant: string, sha256: string): Promise<ArtefactUpload> =>
    (await rows.artefacts.findOne({ _id: `${tenant}/${sha256}` }))?.upload ?? {
      received: 0,
      complete: false,
    };
  return {
    upload,
    part: (tenant: string, sha256: string, offset: number): Promise<Buffer | undefined> =>
      readPart(rows, artefactKey(tenant, sha256), offset),
    /** @throws DomainError `request.invalid` for a part out of order, or a file with another hash. */
    async putPart(
      scope: Scope,
      { sha256, bytes }: Artefact,
      offset: number,
      data: Buffer,
    ): Promise<ArtefactUpload> {
      const { tenant } = scope;
      const _id = `${tenant}/${sha256}`;
      const before = await upload(tenant, sha256);
      if (before.complete) return before;
      const file = { key: artefactKey(tenant, sha256), bytes, received: before.received };
      await writePart(rows, file, offset, data);
      const received = offset + data.length;
      const next = { received, complete: received === bytes };
      if (next.complete && (await hashParts(rows, file)) !== sha256) {
        await rows.artefacts.deleteOne({ _id });
        throw invalidField('', 'hash', msg('release.wrongHash'));
      }
      await transact(async (session) => {
        await rows.artefacts.replaceOne({ _id }, { tenant, upload: next }, { upsert: true, session });
        if (!next.complete) return;
        const changes = [{ path: '/bytes', old: null, new: bytes }];
        const noted = { type: 'artefact', id: sha256, action: 'artefact.stored', at: now(), rev: 1, changes };
        await appendAudit(rows, session, [
          entryOf(scope, { ...noted, reason: undefined, record: { sha256, bytes } }),
        ]);
      });
      return next;
    },
  };
};
