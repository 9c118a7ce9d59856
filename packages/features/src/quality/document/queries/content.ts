/** Reads the revisions of a controlled document, and their text or file. */

import { notFound } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import type { TrainingStore } from '../../training/queries/facts.ts';
import { visibilityOf } from '../../training/queries/visible.ts';
import { asOf } from '../rules/steps.ts';
import type { ControlledDocument, DocumentRevision } from '../rules.ts';

/** With the revisions that the caller may see. @throws DomainError `notFound` if there is none. */
export const findDocument = async (
  store: TrainingStore,
  scope: Scope,
  no: string,
  now: number,
): Promise<ControlledDocument> => {
  const stored = await store.documents.get(vendorOf(scope), no);
  const document = stored && asOf(stored, now);
  const revisions = document ? (await visibilityOf(store, scope, now)).revisionsOf(document) : [];
  if (!document || revisions.length === 0) throw notFound(msg('record.notFound', { id: no }));
  return { ...document, revisions };
};

export const findRevision = (
  { no, revisions }: ControlledDocument,
  number: string | number,
): DocumentRevision => {
  const revision = revisions.find((one) => `${one.number}` === `${number}`);
  if (!revision) throw notFound(msg('document.noRevision', { no, number }));
  return revision;
};

type Attachments = { attachments: Pick<Store['attachments'], 'get'> };

/** Undefined once the revision is destroyed. */
export const bytesOf = async (
  { attachments }: Attachments,
  scope: Scope,
  { content, destruction }: DocumentRevision,
): Promise<Uint8Array | undefined> =>
  destruction ? undefined : (await attachments.get(vendorOf(scope), content.sha256))?.bytes;

/** Undefined for a revision that is a file. */
export const textOf = async (
  store: Attachments,
  scope: Scope,
  { draftText }: ControlledDocument,
  revision: DocumentRevision,
): Promise<string | undefined> => {
  if (revision.content.file) return undefined;
  if (revision.state === 'draft' && draftText !== undefined) return draftText;
  const bytes = await bytesOf(store, scope, revision);
  return bytes && new TextDecoder().decode(bytes);
};
