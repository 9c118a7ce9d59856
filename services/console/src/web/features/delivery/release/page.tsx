/** The page of one release. */

import { Badge, Grid, Group, Stack, Text } from '@mantine/core';
import type { ReleaseDetail } from '@perennial/client/client';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, fetchEtag, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Passage } from '../../../parts/passage.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { ArticleList } from '../../desk/article/index.ts';
import { VendorEvidence } from '../../quality/requirement/index.ts';
import { releaseQuery, saveRelease } from './queries.ts';
import { ReleaseState } from './state.tsx';
import { UploadArtefact } from './upload-artefact.tsx';

type Props = { id: string; release: ReleaseDetail };

const Actions = ({ id, release }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const { can } = useMe();
  const client = useQueryClient();
  // Publishing writes the whole release and is final, so an outdated page would undo a later edit for good.
  const publish = async (reason?: string): Promise<unknown> => {
    const ifMatch = await fetchEtag(`release/${id}`);
    const current = await client.fetchQuery({ ...releaseQuery(id), staleTime: 0 });
    if (JSON.stringify(current) !== JSON.stringify(release)) throw new Error(d('release.changed', { id }));
    return saveRelease({ ...release, state: 'released' }, { reason, ifMatch });
  };
  const step = (name: 'publish' | 'withdraw', send: (reason?: string) => Promise<unknown>) =>
    can('release.write') && (
      <DialogButton
        label={d(`release.${name}`)}
        variant={name === 'publish' ? 'filled' : 'default'}
        intro={<Text size="sm">{d(`release.${name}Hint`)}</Text>}
        form={{
          fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
          bodyOf: (values) => given(values, 'reason'),
        }}
        send={({ reason }) => send(reason)}
        changes={['releases']}
      />
    );
  if (release.state === 'draft')
    return (
      <>
        {can('release.write') ? (
          <ButtonLink to="/releases/$id/edit" params={{ id }} size="xs" variant="default">
            {d('release.edit')}
          </ButtonLink>
        ) : null}
        {step('publish', publish)}
      </>
    );
  if (release.state === 'withdrawn') return null;
  return (
    <>
      {can('release.write') && release.artefacts.length > 0 ? <UploadArtefact release={release} /> : null}
      {step('withdraw', (reason) =>
        postForm('/v1/releases/{id}/withdraw', { params: { id }, body: { reason } }),
      )}
    </>
  );
};

const Compatibility = ({ id }: { id: string }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const query = useQuery({
    queryKey: ['releases', 'compatibility', id],
    queryFn: ({ signal }) => api.get('/v1/releases/{id}/compatibility', { params: { id }, signal }),
  });
  return (
    <Section title={d('release.compatibility')}>
      <DataTable
        query={query}
        keyOf={({ site }) => site}
        none={d('release.noSites')}
        how={d('release.noSitesHint')}
        columns={[
          [t('common.site'), ({ site }) => <span data-whole>{nameOf('sites', site)}</span>],
          [
            t('common.result'),
            ({ compatible }) => (
              <Badge variant="light" color={compatible ? 'teal' : 'red'}>
                {d(compatible ? 'release.compatible' : 'release.incompatible')}
              </Badge>
            ),
          ],
          [
            d('plan.findings'),
            ({ findings }) =>
              findings.map(({ message, remedy }) => (
                <Text key={message} size="sm">
                  {message}{' '}
                  <Text span inherit c="dimmed">
                    {remedy}
                  </Text>
                </Text>
              )),
          ],
        ]}
      />
    </Section>
  );
};

const Contents = ({
  release: { artefacts, migrations, knownIssues, components },
}: Pick<Props, 'release'>) => {
  const d = useMessages(deliveryMessages);
  const lists = [
    [
      d('release.knownIssues'),
      knownIssues.map(
        ({ id, title, workaround }) =>
          `${id}: ${title}${workaround ? `\n${d('release.workaround')}: ${workaround}` : ''}`,
      ),
    ],
    [
      d('release.migrations'),
      migrations.map(
        ({ id, title, reversible }) =>
          `${id}: ${title} · ${d(reversible ? 'release.reversible' : 'release.irreversible')}`,
      ),
    ],
    [d('release.artefacts'), artefacts.map(({ name, sha256 }) => `${name}\nSHA-256 ${sha256}`)],
    [
      d('release.components', { since: components?.since ?? '' }),
      [
        ...(components?.added ?? []).map(({ name, version }) => `+ ${name} ${version}`),
        ...(components?.removed ?? []).map(({ name, version }) => `− ${name} ${version}`),
        ...(components?.updated ?? []).map(({ name, from, to }) => `${name} ${from} → ${to}`),
      ],
    ],
  ] as const;
  const shown = lists.filter(([, lines]) => lines.length > 0);
  if (shown.length === 0) return null;
  return (
    <Section title={d('release.contents')}>
      {shown.map(([label, lines]) => (
        <Passage key={label} label={label}>
          {lines.join('\n')}
        </Passage>
      ))}
    </Section>
  );
};

export const ReleasePage = () => {
  const { id } = getRouteApi('/releases/$id').useParams();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const localized = useLocalized();
  const [nameOf, { can }] = [useNameOf(), useMe()];
  const { data: release, error, refetch } = useQuery(releaseQuery(id));
  if (!release) return error ? <Failed error={error} retry={() => void refetch()} /> : <Loading />;
  const {
    product,
    version,
    title,
    notes,
    state,
    kind,
    from,
    platforms,
    interfaces,
    dependsOn,
    training,
    regulations,
    sbom,
  } = release;
  const ranges = (items: readonly { name: string; range: string }[]): string =>
    items.map(({ name, range }) => `${name} ${range}`).join(', ');
  return (
    <Stack>
      <BackLink to="/releases">{t('page.releases')}</BackLink>
      <PageTitle
        own
        title={`${nameOf('products', product)} ${version} · ${localized(title)}`}
        actions={<Actions id={id} release={release} />}
      >
        <ReleaseState state={state} />
      </PageTitle>
      <Grid>
        <Grid.Col span={{ base: 12, md: 8 }}>
          <Stack>
            <Section title={d('release.notes')}>
              <Text size="sm" translate="no" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
                {localized(notes)}
              </Text>
            </Section>
            <Contents release={release} />
            <VendorEvidence release={id} />
            <Compatibility id={id} />
            {can('article.history') && state !== 'draft' ? (
              <Section title={t('article.flaggedByRelease')}>
                <ArticleList
                  filter={{ release: id }}
                  empty={
                    <Text c="dimmed" size="sm">
                      {t('article.noneFlagged')}
                    </Text>
                  }
                />
              </Section>
            ) : null}
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4 }}>
          <Stack>
            <Section title={d('change.details')}>
              <Facts
                rows={[
                  [d('change.kind'), t(`releaseKind.${kind}`)],
                  [d('release.from'), from],
                  [d('release.modules'), release.modules?.map((one) => nameOf('modules', one)).join(', ')],
                  [
                    d('release.fixes'),
                    release.fixes?.length ? (
                      <Group key="fixes" gap="xs">
                        {release.fixes.map((no) => (
                          <SubjectLink key={no} type="ticket" id={no} />
                        ))}
                      </Group>
                    ) : undefined,
                  ],
                  [d('affects.documents'), release.affects?.documents.join(', ')],
                  [d('affects.courses'), release.affects?.courses.join(', ')],
                  [d('release.platforms'), ranges(platforms)],
                  [d('release.interfaces'), ranges(interfaces)],
                  [
                    d('release.dependsOn'),
                    ranges(dependsOn.map(({ product: name, range }) => ({ name, range }))),
                  ],
                  [d('release.training'), training.join(', ')],
                  [d('changeTab.regulations'), regulations.join(', ')],
                  [
                    d('release.sbom'),
                    sbom &&
                      [
                        sbom.format === 'spdx' ? 'SPDX' : 'CycloneDX',
                        sbom.components !== undefined && d('release.componentCount', { n: sbom.components }),
                      ]
                        .filter(Boolean)
                        .join(' · '),
                  ],
                ]}
              />
            </Section>
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
