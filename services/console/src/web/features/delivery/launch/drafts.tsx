/** The forms that draft a plan. */

import type { ButtonProps } from '@mantine/core';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { encodings } from '@perennial/domain/delivery/migration/plan/rules';
import { sourceKinds } from '@perennial/domain/delivery/migration/plan/source-kind';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { yamlOf } from '@perennial/domain/input/yaml/edit';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { firstPage } from '../../../api/paging.ts';
import { useLocale, useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf, timeZones } from '../../../parts/form/choices.ts';
import { assignments } from '../../../parts/form/codecs.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, linesOf, type Values } from '../../../parts/form/fields.ts';
import { useStart } from '../../../parts/form/start.ts';
import { prerequisitesField } from '../../customers/readiness/index.ts';
import { idList } from '../change/index.ts';
import { releasesQuery } from '../release/index.ts';
import { useConnectionField } from './connection-field.ts';
import { joining } from './joining.ts';
import { useRehearsalFields } from './upgrade-editor.tsx';
import { upgradePlanOf } from './upgrade-plan.ts';
import { connectionOf, uploadNames, uploadsQuery } from './uploads.tsx';

export type DraftProps = ButtonProps & { replaces: boolean; onDraft: (text: string) => void };

const optional = true;
const half = true;

const useWarning = (replaces: boolean): Field => ({
  kind: 'note',
  name: 'replaces',
  label: useMessages(deliveryMessages)('plan.replaces'),
  warns: true,
  when: () => replaces,
});

export const DraftMigration = ({ replaces, onDraft, ...button }: DraftProps) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const p = useMessages(planFormMessages);
  const { timeZone } = useMe();
  const [mapping, setMapping] = useState<File | null>(null);
  const uploads = uploadNames(useQuery(uploadsQuery).data?.items).map(connectionOf);
  const fields: Field[] = [
    useWarning(replaces),
    { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), half },
    { kind: 'line', name: 'name', label: t('common.name'), placeholder: 'migration', optional, half },
    {
      kind: 'choice',
      name: 'source.kind',
      label: d('draft.kind'),
      choices: choicesOf(sourceKinds, (kind) => d(`draft.kind.${kind}`)),
      initially: 'postgres',
    },
    useConnectionField('source', uploads),
    useConnectionField('target'),
    {
      kind: 'line',
      name: 'source.schema',
      label: d('draft.sourceSchema'),
      optional,
      half,
      when: (values) => ['postgres', 'mysql'].includes(values['source.kind'] ?? ''),
    },
    { kind: 'line', name: 'target.schema', label: d('draft.targetSchema'), optional, half },
    {
      kind: 'pick',
      name: 'source.timeZone',
      label: d('draft.timeZone'),
      choices: timeZones(),
      initially: timeZone,
      half,
    },
    {
      kind: 'pick',
      name: 'source.encoding',
      label: t('common.encoding'),
      choices: choicesOf(encodings),
      optional,
      half,
    },
    {
      kind: 'line',
      name: 'include',
      label: d('draft.include'),
      hint: d('draft.patternHint'),
      codec: idList,
      optional,
      half,
    },
    { kind: 'line', name: 'exclude', label: d('draft.exclude'), codec: idList, optional, half },
    {
      kind: 'file',
      name: 'mapping',
      label: d('draft.mapping'),
      hint: d('draft.mappingHint'),
      accept: '.yaml,.yml,.json',
      onFile: setMapping,
      optional,
      half,
    },
    {
      kind: 'line',
      name: 'parameters',
      label: d('draft.parameters'),
      placeholder: 'company=1, since=2024-01-01',
      codec: assignments(', ', /[,，]/),
      optional,
      half,
    },
    { kind: 'line', name: 'appRole', label: d('draft.appRole'), hint: d('draft.appRoleHint'), optional },
    { kind: 'flag', name: 'createTarget', label: d('draft.createTarget') },
    { kind: 'flag', name: 'loadOnly', label: t('cutover.loadOnly') },
  ];
  return (
    <DialogButton
      {...button}
      label={d('plan.draft')}
      form={bind(fields, { target: { kind: 'postgres' } })}
      send={async (values) => {
        const body = { ...values, mapping: values.mapping ? await mapping?.text() : undefined };
        const { text } = await joining(body, (idempotencyKey) =>
          postForm('/v1/migrations/draft', { body, idempotencyKey }),
        );
        // The API drafts the checklist in English.
        onDraft(text.replace(planFormMessages('en')('backupChecked'), p('backupChecked')));
      }}
      changes={['launch']}
    />
  );
};

export const DraftUpgrade = ({ replaces, onDraft, ...button }: DraftProps) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const localized = useLocalized();
  const m = useMessages(manualStepMessages);
  const locale = useLocale();
  const isByHand = ({ earlier: reused, manual }: Values): boolean => !reused && Boolean(manual);
  const releases = useQuery(releasesQuery).data?.items.filter(({ state }) => state === 'released');
  const earlier =
    useQuery({
      queryKey: ['upgrades', 'earlier'],
      queryFn: () => api.get('/v1/upgrades', { query: firstPage }),
    }).data?.items ?? [];
  const products =
    useQuery({ queryKey: ['products'], queryFn: () => api.get('/v1/products') }).data?.items ?? [];
  const hasProductFile = ({ release }: Values): boolean =>
    products.some(({ id, hasCommands }) => hasCommands && release?.startsWith(`${id}@`));
  const command = (
    name: 'backup' | 'restoreCheck' | 'install' | 'undo' | 'health',
    placeholder: string,
  ): Field => ({
    kind: 'line',
    name,
    label: d(`draft.${name}`),
    placeholder,
    half,
    when: (values: Values) => !values.earlier && !values.manual && !hasProductFile(values),
  });
  const fields: Field[] = [
    useWarning(replaces),
    {
      kind: 'entries',
      of: 'sites',
      name: 'sites',
      label: t('register.sites'),
      initially: useStart().forSite,
      half,
    },
    ...useRehearsalFields('rehearsal', 'scratch', 'waived'),
    { kind: 'flag', name: 'manual', label: m('draft.manual') },
    { ...prerequisitesField('upgrade', ({ sites }) => linesOf(sites)), when: ({ manual }) => !manual },
    {
      kind: 'pick',
      name: 'release',
      label: t('upgradeList.release'),
      hint: releases?.length === 0 ? d('draft.noRelease') : undefined,
      choices: (releases ?? []).map((one) => ({
        value: releaseId(one),
        label: `${one.product} ${one.version} · ${localized(one.title)}`,
      })),
    },
    {
      kind: 'choice',
      name: 'risk',
      label: d('change.risk'),
      choices: choicesOf(riskClasses, (risk) => t(`riskClass.${risk}`)),
      initially: 'normal',
    },
    {
      kind: 'note',
      name: 'emergency',
      label: d('draft.emergency'),
      warns: true,
      when: ({ risk }) => risk === 'emergency',
    },
    { kind: 'text', name: 'reason', label: t('common.reason'), half },
    { kind: 'text', name: 'impact', label: d('change.impact'), half },
    { kind: 'heading', name: 'steps', label: d('draft.steps'), hint: d('draft.stepsHint') },
    {
      kind: 'pick',
      name: 'earlier',
      label: d('draft.earlier'),
      choices: earlier.map(({ no, title }) => ({ value: no, label: `${no} · ${title}` })),
      optional,
      when: () => earlier.length > 0,
    },
    {
      kind: 'note',
      name: 'productFile',
      label: d('draft.productFile'),
      when: (values) => !values.earlier && !values.manual && hasProductFile(values),
    },
    {
      kind: 'pick',
      name: 'role',
      label: m('draft.role'),
      choices: choicesOf(performerRoles, (role) => t(`role.${role}`)),
      when: isByHand,
    },
    {
      kind: 'text',
      name: 'installation',
      label: m('step.install'),
      initially: m('do.install'),
      when: isByHand,
    },
    {
      kind: 'script',
      name: 'query',
      label: m('draft.query'),
      placeholder: 'SELECT lot, SUM(qty) AS qty FROM stock GROUP BY lot',
      optional,
      when: isByHand,
    },
    command('backup', './erp backup'),
    command('restoreCheck', './erp check-restore'),
    command('install', './erp install "$PERENNIAL_TO"'),
    command('undo', './erp install "$PERENNIAL_FROM"'),
    command('health', '/health'),
  ];
  return (
    <DialogButton
      {...button}
      label={d('plan.draft')}
      form={{ fields, bodyOf: (values) => values }}
      send={async (values) => {
        const stored = values.earlier
          ? await api.get('/v1/upgrades/{no}/plan', { params: { no: values.earlier } })
          : undefined;
        onDraft(yamlOf(upgradePlanOf(values, stored?.plan, hasProductFile(values), locale)));
      }}
      changes={['launch']}
    />
  );
};
