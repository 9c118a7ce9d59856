import type { Release } from '@perennial/client/client';
import { artefactLimits } from '@perennial/domain/delivery/release/rules';
import { releaseRequestOf } from '@perennial/features/customers/upgrade-setup/rules/release';
import { queryOptions } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';

export const releasesQuery = queryOptions({
  queryKey: ['releases', 'list'],
  queryFn: ({ signal }) => api.get('/v1/releases', { signal }),
});

export const releaseQuery = (id: string) =>
  queryOptions({
    queryKey: ['releases', 'one', id],
    queryFn: ({ signal }) => api.get('/v1/releases/{id}', { params: { id }, signal }),
  });

/** `sbom` is the hash of an uploaded SBOM. */
export const putRelease = (file: Blob, sbom?: string, reason?: string, ifMatch?: string): Promise<Release> =>
  api.post('/v1/releases', {
    query: { sbom },
    body: file,
    ifMatch,
    headers: { 'Content-Type': file.type, ...reasonHeader(reason) },
  });

/** Writes a release that was read, with changes. */
export const saveRelease = (
  release: Record<string, unknown> & Pick<Release, 'sbom'>,
  { newSbom, reason, ifMatch }: { ifMatch: string; newSbom?: string; reason?: string },
): Promise<Release> => {
  const { text, sbom } = releaseRequestOf(release, newSbom);
  return putRelease(new Blob([text], { type: 'application/json' }), sbom, reason, ifMatch);
};

/** Uploads a file that the release `id` names. An interrupted upload is resumed. */
export const uploadArtefact = async (id: string, sha256: string, file: File): Promise<void> => {
  const params = { id };
  const { items } = await api.get('/v1/releases/{id}/artefacts', { params });
  let upload = items.find((one) => one.sha256 === sha256);
  while (!upload?.complete) {
    const offset: number = upload?.received ?? 0;
    upload = await api.post('/v1/releases/{id}/artefacts', {
      params,
      query: { sha256, bytes: file.size, offset },
      body: file.slice(offset, offset + artefactLimits.partBytes, 'application/octet-stream'),
    });
  }
};
