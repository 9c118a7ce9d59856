import { ApiError } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { useLocale } from '../../../../i18n/hooks.ts';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { articleQuery, type Content } from '../queries.ts';
import { Editor } from './editor.tsx';

const forbidden = <Failed error={new ApiError(403, undefined)} />;

export const NewArticlePage = () => {
  const { ticket, title = '' } = getRouteApi('/knowledge/new').useSearch();
  const blank: Content = {
    title,
    body: '',
    language: useLocale(),
    visibility: 'internal',
    modules: [],
    roles: [],
  };
  const { data, error } = useQuery({
    queryKey: ['article-draft', ticket],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/article-draft', { params: { no: ticket ?? '' }, signal }),
    enabled: ticket !== undefined,
    gcTime: 0,
  });
  if (!useMe().can('article.write')) return forbidden;
  if (ticket !== undefined && !data) return error ? <Failed error={error} /> : <Loading />;
  return <Editor key={ticket} initial={data?.content ?? blank} ticket={ticket} />;
};

export const EditArticlePage = () => {
  const { no } = getRouteApi('/knowledge/$no/edit').useParams();
  const { data, error, isFetchedAfterMount } = useQuery({ ...articleQuery(no), refetchOnMount: 'always' });
  if (!useMe().can('article.write')) return forbidden;
  if (!data?.editorial || !isFetchedAfterMount) return error ? <Failed error={error} /> : <Loading />;
  const { latest, published = latest, rev, ticket } = data.editorial;
  const { content, edited } = data.pending ? latest : published;
  return (
    <Editor
      key={no}
      initial={content}
      ticket={ticket}
      existing={{ no, rev, summary: (data.pending && edited.note) || '' }}
    />
  );
};
