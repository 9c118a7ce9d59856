/** Creates controlled documents and edits their drafts. */

import { invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { openCauses } from '../../training/actions/causes.ts';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { requireKnown } from '../../training/actions/references.ts';
import type { DocumentEdit, NewDocument } from '../model.ts';
import { textOf } from '../queries/content.ts';
import { editDraft, firstRevision } from '../rules/steps.ts';
import { type ControlledDocument, type DocumentContent, latestOf } from '../rules.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;
type Body = Pick<DocumentContent, 'sha256' | 'file'> & { text?: string | undefined };

const bodyOf = async (
  { store }: Deps,
  scope: Scope,
  { text, file }: DocumentEdit,
  kept?: Body,
): Promise<Body> => {
  if (text !== undefined && file === undefined) return { sha256: textHash(text), file: undefined, text };
  if (text === undefined && file === undefined && kept) return kept;
  if (text !== undefined || file === undefined)
    throw invalidField('/text', 'required', msg('document.textOrFile'));
  const [found] = await store.attachments.describe(scope, [file]);
  if (!found) throw invalidField('/file', 'unknown', msg('attachment.notFound'));
  return {
    sha256: file,
    file: { name: found.name ?? file.slice(0, 12), type: found.type, bytes: found.bytes },
  };
};

export const createDocument = async (
  deps: Deps,
  scope: Scope,
  given: NewDocument,
  request: string,
): Promise<ControlledDocument> => {
  const { type, owner = scope.actor.id, dueDays = 14, reviewMonths = 12, keepYears = 10 } = given;
  const { audience = { staff: false, customers: [], roles: [], people: [] } } = given;
  const { title, language = 'zh-CN', summary = '', causes = [], retraining = true, effectiveOn } = given;
  await requireKnown(deps.store, scope, { owner, audience, causes });
  const { text: draftText, ...body } = await bodyOf(deps, scope, given);
  const content = {
    title,
    language,
    summary,
    causes,
    retraining,
    effectiveOn: effectiveOn ?? undefined,
    ...body,
  };
  const stamp = { by: scope.actor.id, at: deps.now() };
  return deps.store.documents.create(
    scope,
    {
      type,
      owner,
      audience,
      dueDays,
      reviewMonths,
      keepYears,
      draftText,
      request,
      openedAt: stamp.at,
      revisions: [firstRevision(content, stamp)],
      rounds: 0,
      recalls: 0,
      reviews: [],
    },
    'drafted',
  );
};

/** What is not given stays as it is. A new revision needs a summary, and answers the causes that wait for it. */
export const editedDocument = async (
  deps: Deps,
  scope: Scope,
  old: ControlledDocument,
  given: DocumentEdit,
): Promise<ControlledDocument> => {
  const { store, now } = deps;
  await requireKnown(store, scope, { causes: given.causes });
  const latest = latestOf(old);
  const isNew = latest.state !== 'draft' && latest.state !== 'in-review';
  if (isNew && given.summary === undefined)
    throw invalidField('/summary', 'required', msg('document.needsSummary'));
  const base = (isNew && old.revisions.findLast(({ state }) => state !== 'discarded')) || latest;
  const kept = isNew
    ? {
        ...base.content,
        causes: (await openCauses(store, scope)).ofDocument(old),
        retraining: true,
        effectiveOn: undefined,
      }
    : base.content;
  const keptText = await textOf(store, scope, old, base);
  const keptBody =
    kept.file || keptText !== undefined
      ? { sha256: kept.sha256, file: kept.file, text: keptText }
      : undefined;
  const { text, ...body } = await bodyOf(deps, scope, given, keptBody);
  const { title = kept.title, language = kept.language, summary = kept.summary } = given;
  const { causes = kept.causes, retraining = kept.retraining, effectiveOn = kept.effectiveOn } = given;
  const content = {
    title,
    language,
    summary,
    causes,
    retraining,
    effectiveOn: effectiveOn ?? undefined,
    ...body,
  };
  return editDraft(old, content, text, { by: scope.actor.id, at: now() });
};

/** Stores the draft's text under its hash, and returns the hash of the text or file. */
export const storeDraft = async (
  { store }: Deps,
  scope: Scope,
  document: ControlledDocument,
): Promise<string> => {
  const { draftText } = document;
  if (draftText === undefined) return latestOf(document).content.sha256;
  const bytes = new TextEncoder().encode(draftText);
  return (await store.attachments.put(scope, { bytes, type: 'text/markdown' })).sha256;
};
