/** Controlled documents (受控文件): revisions that take effect only after a signed review and a signed approval. */
import type { Audience } from '@perennial/domain/delivery/distribution/rules';
import type { Revised, Revision, Stamp } from '@perennial/domain/platform/revision/rules';

export const documentTypes = ['manual', 'procedure', 'security-policy', 'data-protection', 'other'] as const;

export const documentStates = [
  'draft',
  'in-review',
  'in-approval',
  'approved',
  'effective',
  'superseded',
  'withdrawn',
  'discarded',
] as const;
export type DocumentState = (typeof documentStates)[number];

export const signerRoles = ['lead', 'qa', 'engineer', 'project-manager'] as const;
export type SignerRole = (typeof signerRoles)[number];

/** The subject type of the approvals. */
export const revisionSubject = 'revision';

export const maxRevisions = 200;

/** What the reviewer and the approver sign. */
export type DocumentContent = {
  title: string;
  language: 'zh-CN' | 'en';
  /** Of the Markdown text, or of `file`. */
  sha256: string;
  file?: { name: string; type: string; bytes: number } | undefined;
  /** What has changed, and why. */
  summary: string;
  /** Such as `release/erp@1.3.0`. */
  causes: string[];
  /** Whether the courses that teach the document must be taken again. Reading is always due again. */
  retraining: boolean;
  /** Absent: as soon as it is approved. */
  effectiveOn?: string | undefined;
};

export type Signoff = { by: string; name: string; at: number; approval: string };

export type Submission = Stamp & {
  /** Counts the document's submissions. */
  round: number;
  /** Of the number, the revision and the content. */
  hash: string;
  reviewer: SignerRole;
  approver: SignerRole;
  /** The approval that it waits for. */
  waitsFor?: string | undefined;
  review?: Signoff | undefined;
  approval?: Signoff | undefined;
};

export type DocumentRevision = Revision<DocumentContent> & {
  /** Everybody who has edited or submitted it. None of them may sign. */
  authors: string[];
  submission?: Submission | undefined;
  /** It was in effect within [effectiveAt, retiredAt). */
  effectiveAt?: number | undefined;
  retiredAt?: number | undefined;
  keepUntil?: string | undefined;
  withdrawal?: Stamp | undefined;
  destruction?: Stamp | undefined;
};

export type DocumentSettings = {
  type: (typeof documentTypes)[number];
  owner: string;
  audience: Audience;
  /** Days that a reader has to confirm. */
  dueDays: number;
  reviewMonths: number;
  /** How long a superseded or withdrawn revision is kept. */
  keepYears: number;
};

export type ControlledDocument = DocumentSettings & {
  tenant: string;
  /** Such as `DOC-1001`. */
  no: string;
  /** In order. A submitted text is stored as an attachment, under its hash. */
  revisions: DocumentRevision[];
  /** The text of the draft. */
  draftText?: string | undefined;
  rounds: number;
  /** Submissions that were recalled while their approval was open. */
  recalls: number;
  /** The next periodic review. */
  reviewOn?: string | undefined;
  /** Periodic reviews that found no change necessary. */
  reviews: (Stamp & { revision: number; causes: string[] })[];
  /** The last revision that was counted towards the customers' contracts. */
  counted?: number | undefined;
  /** Identifies the request that created it, and its repeats. */
  request: string;
  openedAt: number;
  rev: number;
};

type Revisions = Pick<ControlledDocument, 'revisions'>;

export const latestOf = ({ revisions }: Revisions): DocumentRevision => revisions.at(-1) as DocumentRevision;

export const effectiveOf = ({ revisions }: Revisions): DocumentRevision | undefined =>
  revisions.find(({ state }) => state === 'published');

export const revisedOf = (document: Revisions): Revised<DocumentContent> => ({
  latest: latestOf(document),
  published: effectiveOf(document),
});

export const inEffectAt = ({ revisions }: Revisions, at: number): DocumentRevision | undefined =>
  revisions.find(({ effectiveAt = Infinity, retiredAt = Infinity }) => effectiveAt <= at && at < retiredAt);

/** The revision that lists show. */
export const shownOf = (document: Revisions): DocumentRevision =>
  effectiveOf(document) ??
  document.revisions.findLast(({ state }) => state !== 'discarded') ??
  latestOf(document);

export const stateOf = ({ state, submission }: DocumentRevision): DocumentState => {
  if (state === 'published') return 'effective';
  if (state !== 'in-review') return state;
  if (submission?.approval) return 'approved';
  return submission?.review ? 'in-approval' : 'in-review';
};

/** How the document has answered a release or regulation: by a revision, or by a review that changed nothing. */
export const answerTo = (
  { revisions, reviews }: ControlledDocument,
  cause: string,
): { revision: DocumentRevision } | 'unchanged' | undefined => {
  const revision = revisions.find(
    (one) => one.effectiveAt !== undefined && one.content.causes.includes(cause),
  );
  if (revision) return { revision };
  return reviews.some(({ causes }) => causes.includes(cause)) ? 'unchanged' : undefined;
};
