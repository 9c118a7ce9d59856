/** One regulation: how far each site, document and reader is. */

import { Badge, Grid, Group, Progress, Stack, Text } from '@mantine/core';
import type { RegulationDetail } from '@perennial/client/client';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { Suspense } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { ChangeStateBadge } from '../../delivery/change/index.ts';
import { Affected } from '../training/index.ts';
import { Requirements } from './requirements.tsx';

type Props = { regulation: RegulationDetail };

const Done = ({ isDone }: { isDone: boolean }) => (
  <Badge variant="light" color={isDone ? 'teal' : 'gray'} miw="max-content">
    {useMessages(deliveryMessages)(isDone ? 'regulation.done' : 'regulation.open')}
  </Badge>
);

const Documents = ({ regulation: { id, documents } }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, instant] = [useNameOf(), useInstant()];
  const { can } = useMe();
  return (
    <Section title={d('regulation.documents')}>
      {documents.map(({ id: document, title, owner, done }) => (
        <Group key={document} justify="space-between" wrap="nowrap">
          <div>
            <Text size="sm" fw={500}>
              {title}
            </Text>
            <Text size="xs" c="dimmed">
              {done
                ? `${nameOf('people', done.by)} · ${instant(done.at)} · ${done.note}`
                : nameOf('people', owner)}
            </Text>
          </div>
          {done || !can('change.write') ? (
            <Done isDone={done !== undefined} />
          ) : (
            <DialogButton
              label={d('regulation.markUpdated')}
              aria-label={`${d('regulation.markUpdated')}: ${title}`}
              miw="max-content"
              form={{
                fields: [
                  { kind: 'line', name: 'note', label: t('common.note'), hint: d('regulation.noteHint') },
                ],
                bodyOf: (values) => given(values, 'note'),
              }}
              send={(body) =>
                postForm('/v1/regulations/{id}/documents/{document}/done', { params: { id, document }, body })
              }
              changes={['regulations']}
            />
          )}
        </Group>
      ))}
    </Section>
  );
};

const Readers = ({ regulation: { readers, reading } }: Props) => {
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const me = useMe();
  const record = (person: string) => {
    // A minute back, because the API refuses a date that is ahead of its own clock.
    const [date, expiresAt] = [-60_000, 3650 * 86_400_000].map((ms) =>
      new Date(Date.now() + ms).toISOString(),
    );
    return postForm('/v1/training', {
      body: { person, course: reading.course, version: '1', date, expiresAt },
    });
  };
  return (
    <Section title={d('regulation.readers')}>
      {readers.map(({ person, read }) => (
        <Group key={person} justify="space-between" wrap="nowrap">
          <Text size="sm">{nameOf('people', person)}</Text>
          {read || !me.can('training.write') || me.id === person ? (
            <Done isDone={read} />
          ) : (
            <DialogButton
              label={d('regulation.markRead')}
              aria-label={`${d('regulation.markRead')}: ${nameOf('people', person)}`}
              intro={
                <Text size="sm">
                  {d('regulation.markReadHint', { name: nameOf('people', person) ?? person })}
                </Text>
              }
              form={{ fields: [], bodyOf: () => ({}) }}
              send={() => record(person)}
              changes={['regulations']}
            />
          )}
        </Group>
      ))}
    </Section>
  );
};

export const RegulationPage = () => {
  const { id } = getRouteApi('/regulations/$id').useParams();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, localized, duration] = [useNameOf(), useLocalized(), useDuration()];
  const {
    data: regulation,
    error,
    refetch,
  } = useQuery({
    queryKey: ['regulations', 'trace', id],
    queryFn: ({ signal }) => api.get('/v1/regulations/{id}', { params: { id }, signal }),
  });
  if (!regulation) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const { title, source, effectiveOn, release, changes, sites, documents, readers, clock, open, author } =
    regulation;
  const { affected } = regulation;
  const total = [sites, documents, readers, affected, ...affected.map(({ people }) => people)].flat().length;
  return (
    <Stack>
      <BackLink to="/changes" search={{ tab: 'regulations' }}>
        {d('changeTab.regulations')}
      </BackLink>
      <PageTitle own title={localized(title)}>
        <Badge variant="light" color={{ met: 'teal', breached: 'red', running: 'blue' }[clock.state]}>
          {d(`regulation.${clock.state}`)}
        </Badge>
      </PageTitle>
      <Group>
        <Progress
          flex={1}
          value={total === 0 ? 100 : (100 * (total - open)) / total}
          aria-label={d('regulation.progress', { done: total - open, total })}
        />
        <Text size="sm" fw={500}>
          {d('regulation.progress', { done: total - open, total })}
        </Text>
      </Group>
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>
            <Section title={t('register.sites')}>
              <DataTable
                query={{ data: { items: sites } }}
                keyOf={({ site }) => site}
                none={t('fleet.noSites')}
                columns={[
                  [t('common.site'), ({ site }) => nameOf('sites', site)],
                  [
                    t('changeNotice.change'),
                    ({ customer, change, replacement }) => (
                      <Group gap="xs">
                        {changes
                          .filter((one) => one.customer === customer)
                          .map(({ no }) => (
                            <SubjectLink key={no} type="change" id={replacement ?? no} />
                          ))}
                        <ChangeStateBadge state={change} />
                      </Group>
                    ),
                  ],
                  [
                    t('upgradeList.release'),
                    (site) => (site.release ? t(`installState.${site.release}`) : '–'),
                  ],
                  [t('common.state'), ({ adopted }) => <Done isDone={adopted} />],
                ]}
              />
            </Section>
            <Requirements regulation={regulation} />
            <Suspense>{affected.length === 0 ? null : <Affected items={affected} />}</Suspense>
            {documents.length === 0 ? null : <Documents regulation={regulation} />}
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Stack>
            <Section title={d('change.details')}>
              <Facts
                rows={[
                  [t('common.id'), id],
                  [d('regulation.source'), source],
                  [d('regulation.effectiveOn'), effectiveOn],
                  [t('common.timeLeft'), clock.state === 'running' && duration(clock.remainingMs)],
                  [
                    t('upgradeList.release'),
                    release && (
                      <SubjectLink
                        key="release"
                        type="release"
                        id={`${release.product}@${release.version}`}
                      />
                    ),
                  ],
                  [t('approval.requester'), author.name],
                ]}
              />
            </Section>
            {readers.length === 0 ? null : <Readers regulation={regulation} />}
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
