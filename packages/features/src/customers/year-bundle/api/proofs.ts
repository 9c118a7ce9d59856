/** The log entries that vouch for a bundle's files. They may lie outside the year, as a report is signed after its period. */

import { counted } from '@perennial/domain/platform/approval/quorum/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import type { Authentication } from '@perennial/domain/platform/signature/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { ExportedYear, Item } from './item.ts';

/** `event` holds the hash of the file, or else of `manifest`, which is what a person signed and holds the file's hash. */
export type Proof = { leaf: number; event: string; manifest?: string };

export const proofsIn = async (
  { store, scope }: ExportedYear,
  stream: string,
  version?: number,
): Promise<Proof[]> =>
  (await everyItem((page) => store.audit.list(scope, { ...page, stream })))
    .filter(({ event }) => event.record.rev === (version ?? event.record.rev))
    .map(({ leaf, event }) => ({
      leaf,
      event: canonicalize(event),
    }));

export type ItemSignature = {
  id: string;
  name: string;
  at: number;
  manifest: string;
  authentication: Authentication;
};

/** Where none is about the text, it was changed in the store. All are then kept, so that the verifier names the file. */
const about = <T>({ text }: Item, all: T[], said: (one: T) => string): T[] => {
  const hash = textHash(text);
  const matching = all.filter((one) => said(one).includes(hash));
  return matching.length > 0 ? matching : all;
};

export const signaturesOf = async ({ store, scope }: ExportedYear, item: Item): Promise<ItemSignature[]> => {
  const { subject, record } = item;
  if (subject === undefined) return [];
  const approvals = await everyItem((page) => store.approvals.list(scope, { ...page, subject }));
  const found: ItemSignature[] = [];
  for (const { id, by, at, authentication } of approvals.flatMap((one) =>
    one.record.id === (record ?? one.record.id) ? counted(one) : [],
  )) {
    const evidence = await store.signatures.evidence(scope.tenant, id);
    if (evidence)
      found.push({
        id,
        name: by.name,
        at,
        authentication,
        manifest: canonicalize(evidence.signature.manifest),
      });
  }
  return about(item, found, ({ manifest }) => manifest);
};

export const proofsOf = async (
  of: ExportedYear,
  item: Item,
  signatures: readonly ItemSignature[],
): Promise<Proof[]> => {
  const proofs = item.stream
    ? about(item, await proofsIn(of, item.stream, item.version), ({ event }) => event).slice(0, 1)
    : [];
  for (const { id, manifest } of signatures) {
    // The event of a staff member's signature names no customer.
    const [proof] = await proofsIn({ ...of, scope: vendorOf(of.scope) }, `signature/${id}`);
    if (proof) proofs.push({ ...proof, manifest });
  }
  return proofs;
};
