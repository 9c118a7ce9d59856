import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';

export const documentQuery = (no: string) =>
  queryOptions({
    queryKey: ['training', 'documents', no],
    queryFn: ({ signal }) => api.get('/v1/documents/{no}', { params: { no }, signal }),
    staleTime: 0,
  });

export const revisionQuery = (no: string, number: number) =>
  queryOptions({
    queryKey: ['training', 'documents', no, number],
    queryFn: ({ signal }) =>
      api.get('/v1/documents/{no}/revisions/{number}', { params: { no, number: `${number}` }, signal }),
    staleTime: 0,
  });
