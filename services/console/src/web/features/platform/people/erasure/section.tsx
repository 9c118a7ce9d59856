/** A person's erasure: its steps, what remains, and the review list. */
import { Alert, List, Text } from '@mantine/core';
import type { ErasurePreview, PersonOverview } from '@perennial/client/client';
import { erasureMessages } from '@perennial/messages/platform/erasure';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { api, background, postForm } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useLocale, useMessages, useT } from '../../../../i18n/hooks.ts';
import { Facts } from '../../../../parts/facts.tsx';
import { bind } from '../../../../parts/form/bind.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { Section } from '../../../../parts/section.tsx';
import { Failed } from '../../../../parts/state.tsx';
import { peopleQuery } from '../queries.ts';
import { ReviewList } from './review-list.tsx';

export const ErasureState = ({ state, review }: ErasurePreview) => {
  const e = useMessages(erasureMessages);
  return review?.open && state !== 'running' ? e('state.review', review) : e(`state.${state}`);
};

const paths = { request: '', confirm: '/confirm', cancel: '/cancel' } as const;

export const Erasure = ({ person }: { person: Pick<PersonOverview, 'id' | 'customer'> }) => {
  const [t, e, locale] = [useT(), useMessages(erasureMessages), useLocale()];
  const [me, nameOf, client] = [useMe(), useNameOf(), useQueryClient()];
  const params = { id: person.id };
  const { data, error } = useQuery({
    queryKey: ['erasures', 'status', person.id],
    queryFn: ({ signal }) => api.get('/v1/people/{id}/erase', { params, signal, headers: background }),
    refetchInterval: ({ state }) => (state.data?.state === 'running' ? 2_000 : false),
  });
  const isSwept = data?.state === 'done' || data?.state === 'waiting';
  useEffect(() => {
    if (isSwept)
      for (const queryKey of [peopleQuery.queryKey, ['register']])
        void client.invalidateQueries({ queryKey });
  }, [isSwept, client]);
  if (!data) return error ? <Failed error={error} /> : null;
  const { state, asked, confirmed, review, remaining = [], retained = [] } = data;
  const step = (name: keyof typeof paths, intro?: string) => (
    <DialogButton
      label={e(name)}
      intro={intro}
      form={bind([{ kind: 'line', name: 'reason', label: t('common.reason') }], undefined)}
      send={(body) => postForm(`/v1/people/{id}/erase${paths[name]}`, { params, body })}
      changes={['erasures']}
    />
  );
  const decision = (one: ErasurePreview['asked']) =>
    one && [nameOf('people', one.by), one.reason].filter(Boolean).join(' · ');
  return (
    <>
      <Section
        title={e('title')}
        actions={
          <>
            {state === 'none' || state === 'cancelled' ? step('request', e('about')) : null}
            {state === 'asked' ? step('cancel') : null}
            {state === 'asked' && asked?.by !== me.id ? step('confirm', e('final')) : null}
          </>
        }
      >
        <Facts
          rows={[
            [e('person'), data.name],
            [t('common.state'), <ErasureState key="state" {...data} />],
            [e('requestedBy'), decision(asked)],
            [e('confirmedBy'), decision(confirmed)],
            [e('review'), review && e('counts', review)],
            [e('remaining'), remaining.join(', ') || undefined],
          ]}
        />
        {data.error ? <Alert color="red">{data.error}</Alert> : null}
        {isSwept ? (
          <>
            <Text size="sm" fw={500}>
              {e('retained')}
            </Text>
            <List size="sm">
              {retained.map(({ what, count, why }) => (
                <List.Item key={what}>
                  {count === undefined ? why[locale] : `${why[locale]} (${count})`}
                </List.Item>
              ))}
            </List>
          </>
        ) : null}
      </Section>
      {isSwept && review?.open ? <ReviewList person={person} open={review.open} /> : null}
    </>
  );
};
