/** Publishes or corrects a release, uploads its file, and shows the drafted plan, all in one dialog. */
import { type ButtonProps, Text } from '@mantine/core';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Release } from '@perennial/client/client';
import { artefactLimits, releaseId, releaseKinds } from '@perennial/domain/delivery/release/rules';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { releaseFieldsOf } from '@perennial/features/customers/upgrade-setup/rules/release';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api, fetchEtag } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, given, linesOf, type Values } from '../../../parts/form/fields.ts';
import { checkPlan } from '../../delivery/launch/index.ts';
import { releasesQuery, saveRelease, uploadArtefact } from '../../delivery/release/index.ts';
import { DraftedPlan, type DraftedProps } from './drafted-plan.tsx';
import { productField } from './product-field.ts';
import { setupQuery } from './queries.ts';

const half = true;
const optional = true;

/** In parts, because a file may have gigabytes. The browser's own digest needs it whole, and only works over HTTPS. */
const hashOf = async (file: File): Promise<string> => {
  const hash = sha256.create();
  for (let offset = 0; offset < file.size; offset += artefactLimits.partBytes)
    hash.update(new Uint8Array(await file.slice(offset, offset + artefactLimits.partBytes).arrayBuffer()));
  return bytesToHex(hash.digest());
};

const findIn = (releases: readonly Release[], { product, version }: Values): Release | undefined =>
  releases.find((one) => one.product === product && one.version === version?.trim());

export const NewRelease = (button: ButtonProps) => {
  const [t, u, client] = [useT(), useMessages(upgradeSetupMessages), useQueryClient()];
  const products = useQuery(setupQuery).data?.products ?? [];
  const releases = useQuery(releasesQuery).data?.items ?? [];
  const [chosenFile, onFile] = useState<File | null>(null);
  if (products.length === 0) return null;
  const exists = (values: Values): boolean => findIn(releases, values) !== undefined;
  const fields: Field[] = [
    productField(u('product'), products),
    { kind: 'line', name: 'version', label: u('ask.version'), half },
    {
      kind: 'pick',
      name: 'kind',
      label: u('kind'),
      choices: choicesOf(releaseKinds, (kind) => t(`releaseKind.${kind}`)),
      initially: 'feature',
      half,
      when: (values) => !exists(values),
    },
    { kind: 'note', name: 'exists', label: u('releaseExists'), when: exists },
    { kind: 'text', name: 'notes', label: u('ask.notes'), optional: exists },
    { kind: 'file', name: 'file', label: u('ask.files'), accept: '', onFile, optional },
    {
      kind: 'line',
      name: 'from',
      label: u('ask.from'),
      hint: u('fromHint'),
      placeholder: '>=8.0',
      optional,
      half,
    },
    {
      kind: 'entries',
      of: 'sites',
      name: 'sites',
      label: t('register.sites'),
      hint: u('sitesHint'),
      optional,
      half,
    },
  ];

  const send = async (values: Values): Promise<DraftedProps> => {
    const { product = '', version = '', ...typed } = given(values, 'product', 'version', 'notes', 'from');
    const id = releaseId({ product, version });
    const file = values.file ? chosenFile : null;
    const artefact = file && { name: file.name, sha256: await hashOf(file) };
    const old = findIn((await client.fetchQuery({ ...releasesQuery, staleTime: 0 })).items, values);
    const entered = {
      product,
      version,
      kind: exists(values) ? old?.kind : values.kind,
      notes: typed.notes ?? old?.notes.en ?? '',
      from: typed.from ?? old?.from ?? products.find((one) => one.id === product)?.from,
      artefacts: artefact ? [artefact] : [],
    };
    await saveRelease(
      { ...old, ...releaseFieldsOf(entered, old) },
      old ? { ifMatch: await fetchEtag(`release/${id}`), reason: u('correction') } : { ifMatch: absentEtag },
    );
    if (artefact) await uploadArtefact(id, artefact.sha256, file);
    const query = { sites: linesOf(values.sites).join(',') || undefined };
    const draft = await api.get('/v1/releases/{id}/upgrade-draft', { params: { id }, query });
    return { draft, checked: await checkPlan('upgrade', draft.text) };
  };

  return (
    <DialogButton
      {...button}
      label={u('newRelease')}
      submit={u('draftPlan')}
      intro={<Text size="sm">{u('newReleaseHint')}</Text>}
      form={{ fields, bodyOf: (values) => values }}
      send={send}
      answer={(drafted) => <DraftedPlan {...drafted} />}
      changes={['releases']}
    />
  );
};
