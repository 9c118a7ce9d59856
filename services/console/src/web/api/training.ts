/** The lists of controlled documents and courses, which several features choose from. */
import { queryOptions } from '@tanstack/react-query';
import { api } from './client.ts';

export const documentsQuery = queryOptions({
  queryKey: ['training', 'documents'],
  queryFn: ({ signal }) => api.get('/v1/documents', { signal }),
  staleTime: 0,
});

export const coursesQuery = queryOptions({
  queryKey: ['training', 'courses'],
  queryFn: ({ signal }) => api.get('/v1/courses', { signal }),
  staleTime: 0,
});
