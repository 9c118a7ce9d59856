import type { Release } from '@perennial/client/client';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useState } from 'react';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { uploadArtefact } from './queries.ts';

/** Uploads a file that the release names, for delivery to its sites. */
export const UploadArtefact = ({ release }: { release: Release }) => {
  const [t, d] = [useT(), useMessages(deliveryMessages)];
  const [file, onFile] = useState<File | null>(null);
  const choices = release.artefacts.map(({ name, sha256 }) => ({ value: sha256, label: name }));
  const fields: Field[] = [
    { kind: 'pick', name: 'sha256', label: d('release.artefacts'), choices, initially: choices[0]?.value },
    { kind: 'file', name: 'file', label: d('upload.choose'), accept: '', onFile },
  ];
  const send = async ({ sha256 = '' }: Values): Promise<void> => {
    if (!file) throw new Error(t('common.chooseAFile'));
    await uploadArtefact(releaseId(release), sha256, file);
  };
  return (
    <DialogButton
      label={d('release.uploadArtefact')}
      form={{ fields, bodyOf: (values) => values }}
      send={send}
      answer={() => d('release.uploaded')}
      changes={['releases']}
    />
  );
};
