import { shorten } from '@perennial/domain/text/rules';

type Artefact = { name: string; sha256: string; bytes?: number };
type Texts = Record<'zh' | 'en', string>;

type Entered = {
  product: string;
  version: string;
  kind?: string;
  from?: string;
  notes: string;
  artefacts: Artefact[];
};

/**
 * The fields of a published release, from the few that a person enters. The first line of the notes is its title.
 * A correction of `existing` keeps its translations unless the notes change, and its files unless new ones are given.
 */
export const releaseFieldsOf = (
  { notes, artefacts, ...entered }: Entered,
  existing?: { notes: Texts },
): Record<string, unknown> => ({
  ...entered,
  state: 'released',
  ...(!Object.values(existing?.notes ?? {}).includes(notes) && {
    title: shorten(notes.split('\n')[0] ?? '', 200),
    notes,
  }),
  ...(artefacts.length > 0 && { artefacts }),
});

type ReadRelease = Record<string, unknown> & {
  sbom?: { format: string; sha256: string; components?: unknown };
};

/** The body and the `sbom` parameter that save a release which was read from the API. What it derived from the SBOM is derived again. */
export const releaseRequestOf = (
  { components: _, sbom, ...fields }: ReadRelease,
  newSbom?: string,
): { text: string; sbom: string | undefined } => {
  const kept = sbom && newSbom === undefined ? { format: sbom.format, sha256: sbom.sha256 } : undefined;
  return {
    text: JSON.stringify({ ...fields, sbom: kept }),
    sbom: newSbom ?? (sbom?.components === undefined ? undefined : sbom.sha256),
  };
};
