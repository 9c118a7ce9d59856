import type { Release } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api, reasonHeader } from '../../api/client.ts';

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

/** Writes a release that was read, with changes. What the API derived from the SBOM is derived again. */
export const saveRelease = (
  { components: _, sbom, ...fields }: Record<string, unknown> & Pick<Release, 'sbom'>,
  { newSbom, reason, ifMatch }: { ifMatch: string; newSbom?: string; reason?: string },
): Promise<Release> => {
  const kept = sbom && newSbom === undefined ? { format: sbom.format, sha256: sbom.sha256 } : undefined;
  const file = new Blob([JSON.stringify({ ...fields, sbom: kept })], { type: 'application/json' });
  return putRelease(
    file,
    newSbom ?? (sbom?.components === undefined ? undefined : sbom.sha256),
    reason,
    ifMatch,
  );
};
