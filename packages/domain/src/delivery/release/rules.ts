/** Releases of a vendor's products: what a version brings, what it needs, and what it can be installed over. */
import type { Affects } from '../distribution/rules.ts';
import type { MayChange } from '../site-data/rules.ts';

export const releaseKinds = ['security', 'feature', 'regulation'] as const;
export type ReleaseKind = (typeof releaseKinds)[number];

/** `withdrawn`: stays on record, and no upgrade to it begins any more. */
export const releaseStates = ['draft', 'released', 'withdrawn'] as const;
export type ReleaseState = (typeof releaseStates)[number];

/** Ranges are those of Semantic Versioning as npm reads them: `>=1.1.0 <1.3.0`. */
export type Requirement = { name: string; range: string };

export type ReleaseRef = { product: string; version: string };

export type Release = ReleaseRef & {
  kind: ReleaseKind;
  state: ReleaseState;
  title: { zh: string; en: string };
  notes: { zh: string; en: string };
  /** Versions it may be installed over. */
  from: string;
  /** What a site has to have: `postgresql`, `debian`; versions as the site's register names them. */
  platforms: Requirement[];
  /** Kinds of interfaces (MES, LIMS, CRM) it works with; one a site has and this does not name is a finding. */
  interfaces: Requirement[];
  /** Other products' releases that have to be there before. */
  dependsOn: { product: string; range: string }[];
  artefacts: { name: string; sha256: string; bytes?: number }[];
  /** `specVersion` and the number of its `components` are known where the document itself was given. */
  sbom?: { format: 'cyclonedx' | 'spdx'; sha256: string; specVersion?: string; components?: number };
  migrations: { id: string; title: string; reversible: boolean }[];
  /** The data that installing it may change. Without the list, the rehearsal drafts one for the signers. */
  mayChange?: MayChange | undefined;
  knownIssues: { id: string; title: string; workaround?: string }[];
  /** Courses somebody at the site has to have taken. */
  training: string[];
  /** Regulation changes it answers to. */
  regulations: string[];
  /** The modules that it changes. Their articles are flagged for review. */
  modules?: string[] | undefined;
  /** The numbers of the tickets that it fixes. */
  fixes?: string[] | undefined;
  affects?: Affects | undefined;
};

export const releaseId = ({ product, version }: ReleaseRef): string => `${product}@${version}`;

/** A change the vendor made for one customer alone; `worksWith`: versions of the product it was tried with. */
export type Customization = { id: string; name: string; product: string; worksWith?: string };

/** What a site has, as far as the registers know. */
export type SiteInventory = {
  site: string;
  installed: ReleaseRef[];
  platforms: { name: string; version: string }[];
  interfaces: { id: string; kind: string; version?: string }[];
  customizations: Customization[];
  /** Of which somebody of the customer has a valid record. */
  courses: string[];
};

/** An uploaded file of a release. */
export type Artefact = { name: string; sha256: string; bytes: number };

/** Artefacts are uploaded, stored and delivered in parts. */
export const artefactLimits = { bytes: 4 * 1024 ** 3, partBytes: 4 * 1024 ** 2 } as const;
