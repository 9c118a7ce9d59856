/** A release's SBOM, which was uploaded before: what is kept of it, and what it says of the release before. */
import type { Release, ReleaseRef } from '@perennial/domain/delivery/release/rules';
import { type ComponentChanges, componentChanges } from '@perennial/domain/delivery/release/sbom/changes';
import { readSbom, type Sbom } from '@perennial/domain/delivery/release/sbom/read';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { Store } from '../../../store.ts';

type Stores = Pick<Store, 'attachments' | 'releases'>;

/** @throws DomainError `request.invalid` with the faults of the document under `/sbom` */
const readStored = async ({ attachments }: Stores, scope: Scope, sha256: string): Promise<Sbom> => {
  const file = await attachments.get(scope, sha256);
  if (!file) throw invalid([{ path: '/sbom', code: 'unknown', ...msg('attachment.notUploaded') }]);
  const read = readSbom(file.bytes);
  if ('sbom' in read) return read.sbom;
  throw invalid(read.errors.map((fault) => ({ ...fault, path: `/sbom${fault.path}` })));
};

/** @throws DomainError `request.invalid` */
export const withSbom = async (
  store: Stores,
  scope: Scope,
  release: Release,
  sha256: string,
): Promise<Release> => {
  const { format, specVersion, components } = await readStored(store, scope, sha256);
  const { sbom } = release;
  if (sbom && (sbom.sha256 !== sha256 || sbom.format !== format)) {
    const message = msg('release.otherSbom', { format: sbom.format, sha256: sbom.sha256 });
    throw invalid([{ path: '/sbom', code: 'differs', ...message }]);
  }
  return { ...release, sbom: { format, sha256, specVersion, components: components.length } };
};

/** Against the newest release of the product before it whose components are known; undefined where there is none. */
export const componentsSince = async (
  store: Stores,
  scope: Scope,
  { product, version, sbom }: Release,
): Promise<({ since: ReleaseRef['version'] } & ComponentChanges) | undefined> => {
  if (sbom?.components === undefined) return undefined;
  const others = await store.releases.list(scope, { product });
  const before = others.find(
    (one) => one.sbom?.components !== undefined && compareVersions(one.version, version) < 0,
  );
  if (!before?.sbom) return undefined;
  const [old, now] = await Promise.all(
    [before.sbom, sbom].map(({ sha256 }) => readStored(store, scope, sha256)),
  );
  return { since: before.version, ...componentChanges(old?.components ?? [], now?.components ?? []) };
};
