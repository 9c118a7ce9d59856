/** Writes a new release as a draft, or edits a draft. */

import { Stack, Text } from '@mantine/core';
import type { Release } from '@perennial/client/client';
import { releaseId, releaseKinds } from '@perennial/domain/delivery/release/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { readAgain } from '../../../api/refetch.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useAffectsFields } from '../../../parts/affects.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { storeFile } from '../../../parts/form/upload.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { idList } from '../change/index.ts';
import { releaseQuery, releasesQuery, saveRelease } from './queries.ts';

const optional = true;
const half = true;

const Editor = ({ release }: { release?: Release }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [client, navigate, { can }] = [useQueryClient(), useNavigate(), useMe()];
  const [sbom, setSbom] = useState<File | null>(null);
  const isNew = () => release === undefined;
  const line = (name: string, label: string, placeholder?: string): Field => ({
    kind: 'line',
    name,
    label,
    placeholder,
  });
  const list = (
    name: 'platforms' | 'interfaces' | 'dependsOn' | 'artefacts' | 'migrations' | 'knownIssues',
    ...columns: Field[]
  ): Field => ({
    kind: 'rows',
    name,
    columns,
    label: d(`release.${name}`),
    add: d(`release.add.${name}`),
  });
  const range = line('range', d('release.range'), '>=14');
  const fields: Field[] = [
    { ...line('product', d('release.product'), 'erp'), half, when: isNew },
    { ...line('version', t('common.version'), '1.4.0'), half, when: isNew },
    {
      kind: 'pick',
      name: 'kind',
      label: d('change.kind'),
      choices: choicesOf(releaseKinds, (kind) => t(`releaseKind.${kind}`)),
      initially: 'feature',
      half,
    },
    { ...line('from', d('release.from'), '>=1.2.0 <1.4.0'), hint: d('release.fromHint'), half },
    { ...line('title.zh', d('title.zh')), half, optional: (values) => Boolean(values['title.en']) },
    { ...line('title.en', d('title.en')), half, optional: (values) => Boolean(values['title.zh']) },
    {
      kind: 'text',
      name: 'notes.zh',
      label: d('release.notes.zh'),
      half,
      optional: (values) => Boolean(values['notes.en']),
    },
    {
      kind: 'text',
      name: 'notes.en',
      label: d('release.notes.en'),
      half,
      optional: (values) => Boolean(values['notes.zh']),
    },
    {
      kind: 'heading',
      name: 'requirements',
      label: d('release.requirements'),
      hint: d('release.requirementsHint'),
    },
    list('platforms', line('name', t('common.name'), 'postgresql'), range),
    list('interfaces', line('name', t('common.name'), 'MES'), range),
    list('dependsOn', line('product', d('release.product')), range),
    { ...line('training', d('release.training')), codec: idList, optional, half },
    { ...line('regulations', d('changeTab.regulations')), codec: idList, optional, half },
    { kind: 'heading', name: 'contents', label: d('release.contents') },
    {
      kind: 'entries',
      of: 'modules',
      name: 'modules',
      label: d('release.modules'),
      hint: d('release.modulesHint'),
      optional,
    },
    {
      ...line('fixes', d('release.fixes'), 'T-1024, T-1031'),
      hint: d('release.fixesHint'),
      codec: idList,
      optional,
    },
    ...useAffectsFields(),
    list('artefacts', line('name', t('common.name')), line('sha256', 'SHA-256')),
    list('migrations', line('id', t('common.id')), line('title', t('common.title')), {
      kind: 'flag',
      name: 'reversible',
      label: d('release.reversible'),
    }),
    list('knownIssues', line('id', t('common.id')), line('title', t('common.title')), {
      ...line('workaround', d('release.workaround')),
      optional,
    }),
  ];
  const form = bind(fields, release);
  return (
    <Stack maw={860}>
      <BackLink to="/releases">{t('page.releases')}</BackLink>
      <PageTitle title={release ? d('release.editTitle', { id: releaseId(release) }) : d('release.new')} />
      <Text size="sm" c="dimmed" mt={-8}>
        {d('release.draftHint')}
      </Text>
      <FieldsForm
        sticky
        form={{
          fields: [
            ...form.fields,
            {
              kind: 'file',
              name: 'sbom',
              label: d('release.sbomFile'),
              accept: '.json',
              onFile: setSbom,
              optional,
              when: () => can('attachment.write'),
            },
            { ...line('reason', t('common.reason')), when: () => !isNew() },
          ],
          bodyOf: (values) => ({ edited: form.bodyOf(values), reason: values.reason || undefined }),
        }}
        button={d('release.saveDraft')}
        edits={release && `release/${releaseId(release)}`}
        send={async ({ edited, reason }, _key, ifMatch) => {
          const id = `${edited.product}@${edited.version}`;
          if (isNew() && (await client.fetchQuery(releasesQuery)).items.some((one) => releaseId(one) === id))
            throw new Error(d('release.taken', { id }));
          const saved = await saveRelease(
            { ...edited, state: 'draft' },
            { reason, ifMatch, newSbom: sbom ? await storeFile(sbom) : undefined },
          );
          // The release's page must not open with the draft as it was before.
          await readAgain(client, ['releases']);
          return saved;
        }}
        onDone={(saved) => void navigate({ to: '/releases/$id', params: { id: releaseId(saved) } })}
      />
    </Stack>
  );
};

export const ReleaseEditPage = () => {
  const { id } = useParams({ strict: false });
  const { data, error, isFetchedAfterMount } = useQuery({
    ...releaseQuery(id ?? ''),
    enabled: id !== undefined,
    refetchOnMount: 'always',
  });
  if (id === undefined) return <Editor />;
  if (data && isFetchedAfterMount) return <Editor key={id} release={data} />;
  return error ? <Failed error={error} /> : <Loading />;
};
