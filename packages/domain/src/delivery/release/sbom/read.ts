/** What a release is made of, from its SBOM: CycloneDX, or SPDX 2, both as JSON. Only what is compared is read. */

import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import type { FieldFault } from '../../../errors.ts';
import { faultsOf } from '../../../input/faults.ts';
import { rule } from '../../../input/rule.ts';
import { memberOf } from '../../../input/salvage.ts';
import type { Component } from './changes.ts';

/** The package from which a distribution built a binary package. */
export type SourcePackage = { name: string; version?: string | undefined };

/** `purl` is the whole package URL, with its version and qualifiers. */
export type SbomComponent = Component & { purl?: string | undefined; source?: SourcePackage | undefined };

export type Sbom = { format: 'cyclonedx' | 'spdx'; specVersion: string; components: SbomComponent[] };

const name = z.string().trim().min(1, rule('release.componentName'));
const version = z.string().optional();

/** `pkg:npm/%40scope/name@1.2.3?x#y` without version, qualifiers and subpath. */
const withoutVersion = (purl: string): string => {
  const [whole = ''] = purl.split(/[?#]/);
  const at = whole.lastIndexOf('@');
  return at > whole.lastIndexOf('/') ? whole.slice(0, at) : whole;
};

const known = (purl: string | undefined, label: string, of = '', source?: SourcePackage): SbomComponent => ({
  id: purl === undefined ? label : withoutVersion(purl),
  name: label,
  version: of,
  purl,
  source,
});

const part = z.object({
  group: z.string().optional(),
  name,
  version,
  purl: z.string().optional(),
  // Malformed properties only leave the source package unknown.
  properties: z.array(z.object({ name: z.string(), value: z.string().optional() })).catch([]),
  get components() {
    return z.array(part).optional();
  },
});
type Part = z.output<typeof part>;

/** As Trivy and Syft write it in CycloneDX. */
const sourceIn = (properties: Part['properties']): SourcePackage | undefined => {
  const values = new Map(properties.map((one) => [one.name, one.value]));
  const [own, epoch, upstream, release] = ['Name', 'Epoch', 'Version', 'Release'].map((field) =>
    values.get(`aquasecurity:trivy:Src${field}`),
  );
  if (own)
    return {
      name: own,
      version: upstream && `${epoch ? `${epoch}:` : ''}${upstream}${release ? `-${release}` : ''}`,
    };
  const other = values.get('syft:metadata:source');
  return other ? { name: other, version: values.get('syft:metadata:sourceVersion') } : undefined;
};

/** As Trivy writes it in SPDX. */
const builtFrom = (sourceInfo: string): SourcePackage | undefined => {
  const [, own, of] = /^built package from: (\S+)(?: (\S+))?/.exec(sourceInfo) ?? [];
  return own ? { name: own, version: of } : undefined;
};

const flat = (parts: readonly Part[] = []): SbomComponent[] =>
  parts.flatMap(({ group, name: own, version: of, purl, properties, components }) => [
    known(purl, group ? `${group}/${own}` : own, of, sourceIn(properties)),
    ...flat(components),
  ]);

const cyclonedx = z
  .object({
    bomFormat: z.literal('CycloneDX'),
    specVersion: z.string().regex(/^1\.\d+$/, rule('release.cycloneDxVersion')),
    components: z.array(part, rule('release.components')),
  })
  .transform(
    ({ specVersion, components }): Sbom => ({
      format: 'cyclonedx',
      specVersion,
      components: flat(components),
    }),
  );

const spdx = z
  .object({
    spdxVersion: z.string().regex(/^SPDX-2\.\d+$/, rule('release.sbomVersion')),
    documentDescribes: z.array(z.string()).default([]),
    relationships: z
      .array(z.object({ relationshipType: z.string(), relatedSpdxElement: z.string() }))
      .default([]),
    packages: z.array(
      z.object({
        SPDXID: z.string(),
        name,
        versionInfo: version,
        sourceInfo: z.string().catch(''),
        externalRefs: z
          .array(z.object({ referenceType: z.string(), referenceLocator: z.string() }))
          .default([]),
      }),
    ),
  })
  .transform(({ spdxVersion, documentDescribes, relationships, packages }): Sbom => {
    // The release itself stands among its parts.
    const described = new Set([
      ...documentDescribes,
      ...relationships.flatMap((one) => (one.relationshipType === 'DESCRIBES' ? one.relatedSpdxElement : [])),
    ]);
    return {
      format: 'spdx',
      specVersion: spdxVersion.replace('SPDX-', ''),
      components: packages
        .filter(({ SPDXID }) => !described.has(SPDXID))
        .map(({ name: own, versionInfo, sourceInfo, externalRefs }) => {
          const purl = externalRefs.find(({ referenceType }) => referenceType === 'purl');
          return known(purl?.referenceLocator, own, versionInfo, builtFrom(sourceInfo));
        }),
    };
  });

const parsed = (bytes: Uint8Array): unknown => {
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
};

/** Itself, or all of its faults at once. */
export const readSbomWithPurls = (bytes: Uint8Array): { sbom: Sbom } | { errors: FieldFault[] } => {
  const value = parsed(bytes);
  const schema = [cyclonedx, spdx].find((_, i) => memberOf(value, i === 0 ? 'bomFormat' : 'spdxVersion'));
  const message = msg('release.notSbom');
  if (!schema) return { errors: [{ path: '', code: 'sbom', ...message }] };
  const read = schema.safeParse(value, { reportInput: true });
  return read.success ? { sbom: read.data } : { errors: faultsOf(read.error) };
};

/** The same, with only what two releases are compared by. */
export const readSbom: typeof readSbomWithPurls = (bytes) => {
  const read = readSbomWithPurls(bytes);
  if ('errors' in read) return read;
  return {
    sbom: {
      ...read.sbom,
      components: read.sbom.components.map(({ purl: _purl, source: _source, ...rest }) => rest),
    },
  };
};
