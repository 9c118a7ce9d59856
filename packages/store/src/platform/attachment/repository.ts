import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { claimAttachments } from './claim.ts';
import type { Contents } from './content.ts';
import { mayName, metaFor, ownerOf } from './owners.ts';
import type { Attachment } from './port.ts';
import { putAttachment } from './put.ts';

export const attachmentRepository = (store: StoreContext, contents: Contents) => {
  const { rows } = store;
  const rowsOf = ({ tenant }: Scope, hashes: string[]) => claimAttachments(store, tenant, hashes);
  return {
    put: putAttachment(store, contents),
    /** Whatever its owners: that a customer may see it, as part of a ticket, is the caller's to know. */
    async get(scope: Scope, hash: string): Promise<{ meta: Attachment; bytes: Uint8Array } | undefined> {
      const _id = `${scope.tenant}/${hash}`;
      const row = await rows.attachments.findOne({ _id });
      if (!row) return undefined;
      const bytes = await contents.read(row);
      return bytes && { meta: metaFor(row, ownerOf(scope)), bytes };
    },
    /** As `get`, without the bytes, in the order of the hashes. Unknown ones are left out. */
    async describe(scope: Scope, hashes: string[]): Promise<Attachment[]> {
      const found = hashes.length === 0 ? [] : await rowsOf(scope, hashes);
      return hashes.flatMap((hash) =>
        found.filter((row) => row.meta.sha256 === hash).map((row) => metaFor(row, ownerOf(scope))),
      );
    },
    /** Those of the hashes that the caller may name: staff every file of the tenant, a customer what it put itself. */
    async exists(scope: Scope, hashes: string[]): Promise<string[]> {
      const found = await rowsOf(scope, hashes);
      return found.filter((row) => mayName(row, scope)).map((row) => row.meta.sha256);
    },
  };
};
