import { Stack } from '@mantine/core';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { IconPlus, IconUpload } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { documentOf } from '../../../parts/form/document.ts';
import { given } from '../../../parts/form/fields.ts';
import { storeFile } from '../../../parts/form/upload.ts';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { putRelease, releasesQuery } from './queries.ts';
import { ReleaseState } from './state.tsx';

const Upload = () => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [navigate, { can }] = [useNavigate(), useMe()];
  const [file, setFile] = useState<File | null>(null);
  const [sbom, setSbom] = useState<File | null>(null);
  return (
    <DialogButton
      label={d('release.upload')}
      leftSection={<IconUpload size={16} stroke={1.75} />}
      form={{
        fields: [
          {
            kind: 'file',
            name: 'upload',
            label: d('release.file'),
            hint: d('release.uploadHint'),
            accept: '.yaml,.yml,.json',
            onFile: setFile,
          },
          {
            kind: 'file',
            name: 'sbom',
            label: d('release.sbomFile'),
            accept: '.json',
            onFile: setSbom,
            optional: true,
            when: () => can('attachment.write'),
          },
          {
            kind: 'line',
            name: 'reason',
            label: t('common.reason'),
            hint: d('release.reasonHint'),
            optional: true,
          },
        ],
        bodyOf: (values) => given(values, 'upload', 'sbom', 'reason'),
      }}
      send={async (chosen) => {
        if (!file || !chosen.upload) throw new Error(t('common.chooseAFile'));
        const release = await putRelease(
          documentOf(file),
          sbom && chosen.sbom ? await storeFile(sbom) : undefined,
          chosen.reason,
        );
        await navigate({ to: '/releases/$id', params: { id: releaseId(release) } });
      }}
      changes={['releases']}
    />
  );
};

export const ReleasesPage = () => {
  const nameOf = useNameOf();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const localized = useLocalized();
  const { can } = useMe();
  return (
    <Stack>
      <PageTitle title={t('page.releases')} />
      <FilteredTable
        query={useQuery(releasesQuery)}
        keyOf={releaseId}
        textOf={({ product, version, title, kind, state }) => [
          product,
          version,
          title.zh,
          title.en,
          t(`releaseKind.${kind}`),
          t(`releaseState.${state}`),
        ]}
        none={d('release.none')}
        how={d('release.how')}
        actions={
          can('release.write') ? (
            <>
              <Upload />
              <ButtonLink to="/releases/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
                {d('release.new')}
              </ButtonLink>
            </>
          ) : null
        }
        columns={[
          [
            t('upgradeList.release'),
            (release) => (
              <TextLink
                to="/releases/$id"
                params={{ id: releaseId(release) }}
                size="sm"
                fw={600}
                data-row
                data-whole
              >
                {nameOf('products', release.product)} {release.version}
              </TextLink>
            ),
          ],
          [t('common.title'), ({ title }) => localized(title)],
          [t('common.state'), ({ state }) => <ReleaseState state={state} />],
          [d('change.kind'), ({ kind }) => t(`releaseKind.${kind}`)],
          [d('release.from'), ({ from }) => from],
        ]}
      />
    </Stack>
  );
};
