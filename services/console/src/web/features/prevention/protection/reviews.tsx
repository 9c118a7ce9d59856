import { Stack, Text } from '@mantine/core';
import type { Body } from '@perennial/client/client';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { instantOf } from '../../../api/user-time.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Instant, useInstant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { prerequisitesField } from '../../customers/readiness/index.ts';
import { CheckSetStatus } from '../check-set/index.ts';
import { securityFields, withReason } from './forms.ts';
import { route, SitePicker, Status, TicketLink, useRecoveryT, useSecurityT } from './parts.tsx';
import { ReviewPage } from './review.tsx';

const IncidentButton = ({ site }: { site: string | undefined }) => {
  const [t, s] = [useRecoveryT(), useSecurityT()];
  return (
    <DialogButton
      label={s('incident')}
      form={{
        fields: [
          { kind: 'entry', of: 'sites', name: 'site', label: t('site'), initially: site, half: true },
          { kind: 'instant', name: 'detectedAt', label: s('incident.detectedAt'), half: true },
          { kind: 'line', name: 'title', label: s('incident.title') },
          { kind: 'text', name: 'description', label: s('incident.description') },
        ],
        bodyOf: ({ site: id = '', title = '', description = '', detectedAt }) => ({
          id,
          title,
          description,
          detectedAt: instantOf(detectedAt),
        }),
      }}
      send={({ id, ...body }) => api.post('/v1/sites/{id}/security-incidents', { params: { id }, body })}
      answer={({ ticket, clocks }) => (
        <Text size="sm">
          <TicketLink no={ticket} />{' '}
          {clocks.length > 0 ? s('incident.clocks', { clocks: clocks.join(', ') }) : s('incident.noClocks')}
        </Text>
      )}
      changes={['tickets']}
    />
  );
};

const PolicyActions = ({ id }: { id: string }) => {
  const [t, s, time] = [useRecoveryT(), useSecurityT(), useInstant()];
  const { data } = useQuery({
    queryKey: ['protection', 'security-policy', id],
    queryFn: ({ signal }) => api.get('/v1/sites/{id}/security-policy', { params: { id }, signal }),
  });
  if (!data) return null;
  const { policy, reviewDueAt } = data;
  return (
    <>
      <DialogButton
        label={t(policy ? 'policy.edit' : 'policy.set')}
        title={s('policy')}
        start="security-policy"
        variant={policy ? 'default' : 'filled'}
        intro={s('policy.hint')}
        form={bind(withReason(t, securityFields(t, s), policy), policy)}
        edits={`security-policy/${id}`}
        send={(body, _key, ifMatch) =>
          api.put('/v1/sites/{id}/security-policy', {
            ifMatch,
            params: { id },
            body: body as Body<'put', '/v1/sites/{id}/security-policy'>,
          })
        }
        changes={[]}
      />
      {reviewDueAt ? (
        <Text size="xs" c="dimmed">
          {s('review.due', { time: time(reviewDueAt) })}
        </Text>
      ) : null}
    </>
  );
};

const StartReview = ({ site }: { site: string | undefined }) => {
  const [t, s, navigate] = [useRecoveryT(), useSecurityT(), route.useNavigate()];
  return (
    <DialogButton
      label={s('review.start')}
      start="security-review"
      variant="filled"
      intro={s('review.startHint')}
      form={{
        fields: [
          { kind: 'entry', of: 'sites', name: 'site', label: t('site'), initially: site },
          prerequisitesField('security-review'),
        ],
        bodyOf: ({ site: id = '' }) => ({ id }),
      }}
      send={async (params) => {
        const { no } = await api.post('/v1/sites/{id}/security-reviews', { params });
        await navigate({ search: { tab: 'reviews', id: no } });
      }}
      changes={['protection']}
    />
  );
};

const Reviews = ({ site }: { site: string | undefined }) => {
  const [t, s, nameOf] = [useRecoveryT(), useSecurityT(), useNameOf()];
  const { can } = useMe();
  const query = usePagedList({
    queryKey: ['protection', 'reviews', site],
    fetchPage: (position, signal) =>
      api.get('/v1/security-reviews', { query: { site, ...position }, signal }),
    refetchInterval: 10_000,
  });
  return (
    <Stack>
      <SitePicker>
        {can('site-security.incident') ? <IncidentButton site={site} /> : null}
        {site && can('site-security.write') ? <PolicyActions id={site} /> : null}
        {can('site-security.write') ? <StartReview site={site} /> : null}
      </SitePicker>
      {site && can('check-set.read') ? <CheckSetStatus site={site} /> : null}
      <DataTable
        query={query}
        keyOf={({ no }) => no}
        none={s('review.none')}
        how={s('review.how')}
        columns={[
          [
            s('review'),
            ({ no }) => (
              <TextLink to="/prevention" search={{ tab: 'reviews', id: no }} size="sm">
                {no}
              </TextLink>
            ),
          ],
          [t('site'), (one) => nameOf('sites', one.site)],
          [t('state'), ({ state }) => <Status of={state}>{s(`state.${state}`)}</Status>],
          [s('review.failed'), ({ state, failed }) => (state === 'running' ? '–' : failed)],
          [s('review.inconclusive'), ({ state, inconclusive }) => (state === 'running' ? '–' : inconclusive)],
          [s('review.opened'), ({ openedAt }) => <Instant at={openedAt} />],
        ]}
      />
    </Stack>
  );
};

export const ReviewsTab = () => {
  const { id, site } = route.useSearch();
  return id ? <ReviewPage key={id} no={id} /> : <Reviews site={site} />;
};
