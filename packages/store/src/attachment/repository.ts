import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../core/context.ts';
import type { AttachmentRepository } from '../ports.ts';
import { claimAttachments } from './claim.ts';
import type { Contents } from './content.ts';
import { mayName, metaFor, ownerOf } from './owners.ts';
import { putAttachment } from './put.ts';

export const attachmentRepository = (store: StoreContext, contents: Contents): AttachmentRepository => {
  const { rows } = store;
  const rowsOf = ({ tenant }: Scope, hashes: string[]) => claimAttachments(store, tenant, hashes);
  return {
    put: putAttachment(store, contents),
    async get(scope, hash) {
      const _id = `${scope.tenant}/${hash}`;
      const row = await rows.attachments.findOne({ _id });
      if (!row) return undefined;
      const bytes = await contents.read(row);
      return bytes && { meta: metaFor(row, ownerOf(scope)), bytes };
    },
    async describe(scope, hashes) {
      const found = hashes.length === 0 ? [] : await rowsOf(scope, hashes);
      return hashes.flatMap((hash) =>
        found.filter((row) => row.meta.sha256 === hash).map((row) => metaFor(row, ownerOf(scope))),
      );
    },
    async exists(scope, hashes) {
      const found = await rowsOf(scope, hashes);
      return found.filter((row) => mayName(row, scope)).map((row) => row.meta.sha256);
    },
  };
};
