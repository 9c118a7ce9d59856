/** The form that puts tickets into a major incident: an open one, or a new one. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useT } from '../../../i18n/hooks.ts';
import { type Form, given } from '../../../parts/form/fields.ts';

const isNew = 'new';
const none = 'none';

/** `resolve` turns the form's body into the command's, and creates the incident if it is new. */
export const useIncidentForm = (enabled: boolean, current?: string) => {
  const t = useT();
  const client = useQueryClient();
  const { data = [] } = useQuery({
    enabled,
    queryKey: ['major-incidents', 'open'],
    queryFn: ({ signal }) =>
      fetchAllPages((page) =>
        api.get('/v1/major-incidents', { query: { state: 'open', limit: 200, ...page }, signal }),
      ),
  });
  const form: Form = {
    fields: [
      {
        kind: 'pick',
        name: 'incident',
        label: t('ticket.majorIncident'),
        initially: current,
        choices: [
          ...data.map(({ no, title }) => ({ value: no, label: `${no} ${title}` })),
          { value: isNew, label: t('majorIncident.new') },
          { value: none, label: t('majorIncident.none') },
        ],
      },
      { kind: 'line', name: 'title', label: t('common.title'), when: ({ incident }) => incident === isNew },
    ],
    bodyOf: (values) => given(values, 'incident', 'title'),
  };
  const resolve = async ({ incident, title }: { incident?: string; title?: string }): Promise<object> => {
    if (incident !== isNew) return incident === none ? {} : { incident };
    const { no } = await postForm('/v1/major-incidents', { body: { title } });
    void client.invalidateQueries({ queryKey: ['major-incidents'] });
    return { incident: no };
  };
  return { form, resolve };
};
