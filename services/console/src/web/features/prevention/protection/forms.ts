import { defaultPatchDays } from '@perennial/features/prevention/advisory/rules/severity';
import type { RecoveryT, SecurityT } from '@perennial/features/prevention/protection/messages';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { valueAt } from '../../../parts/form/bind.ts';
import type { DocumentForm } from '../../../parts/form/document-draft.ts';
import { type Field, linesOf, type Values } from '../../../parts/form/fields.ts';
import { withIdsAt } from '../../../parts/form/with-ids.ts';

const backupFields = (t: RecoveryT): Field[] => {
  const when = (values: Readonly<Record<string, string>>): boolean => Boolean(values['drill.scratch']);
  const line = (name: string, label: string, placeholder: string): Field => ({
    kind: 'line',
    name: `drill.${name}`,
    label,
    placeholder,
    optional: true,
    half: true,
    when,
  });
  const restores =
    (...kinds: string[]) =>
    (values: Values): boolean =>
      when(values) && kinds.includes(values['drill.restore.kind'] ?? '');
  const dumps = ['pg_dump', 'mysqldump'];
  const archives = {
    kind: 'text',
    label: t('field.attachments'),
    codec: { read: (value: unknown) => [value ?? []].flat().join('\n'), write: linesOf },
    optional: true,
  } as const;
  return [
    { kind: 'line', name: 'rpo', label: t('rpo'), hint: t('field.duration'), half: true },
    { kind: 'line', name: 'rto', label: t('rto'), hint: t('field.duration'), half: true },
    {
      kind: 'line',
      name: 'maxBackupAge',
      label: t('field.maxBackupAge'),
      hint: t('field.maxBackupAgeHint'),
      optional: true,
    },
    { kind: 'number', name: 'retentionDays', label: t('field.retentionDays'), optional: true, half: true },
    {
      kind: 'line',
      name: 'stanza',
      label: t('field.stanza'),
      optional: true,
      half: true,
    },
    { kind: 'flag', name: 'encrypted', label: t('field.encrypted'), initially: 'true', optional: true },
    { kind: 'heading', name: 'drillHeading', label: t('field.drill') },
    {
      kind: 'number',
      name: 'drillEveryDays',
      label: t('field.drillEveryDays'),
      placeholder: '92',
      optional: true,
    },
    {
      kind: 'line',
      name: 'drill.scratch',
      label: t('field.scratch'),
      hint: t('field.drillHint'),
      optional: true,
    },
    {
      kind: 'pick',
      name: 'drill.restore.kind',
      label: t('field.restore'),
      hint: t('field.restoreHint'),
      optional: true,
      when,
      choices: [
        ...dumps.map((value) => ({ value, label: value })),
        ...(['built-in', 'script'] as const).map((value) => ({ value, label: t(`restore.${value}`) })),
      ],
    },
    {
      kind: 'line',
      name: 'drill.restore.files',
      label: t('field.files'),
      placeholder: '/srv/backups/erp-*.dump',
      when: restores(...dumps),
    },
    { ...archives, name: 'drill.restore.attachments', when: restores(...dumps) },
    { ...archives, name: 'drill.attachments', when: restores('') },
    { kind: 'script', name: 'drill.restore.run', label: t('restore.script'), when: restores('script') },
    { ...line('restore.engine', t('field.engine'), 'postgresql'), when: restores('built-in', 'script') },
    { ...line('restore.folder', t('field.folder'), ''), when: restores('built-in') },
    { ...line('config', t('field.config'), '/etc/pgbackrest.conf'), when: restores('') },
    line('binaries', t('field.binaries'), '/usr/lib/postgresql/15/bin'),
    line('runAs', t('field.runAs'), 'drill'),
    line('superuser', t('field.superuser'), 'postgres'),
    line('database', t('field.database'), 'erp'),
    line('heartbeat.every', t('field.heartbeatEvery'), '1m'),
    {
      kind: 'line',
      name: 'drill.heartbeat.query',
      label: t('field.heartbeat'),
      placeholder: 'SELECT max(at) FROM heartbeat',
      optional: true,
      when,
    },
    {
      kind: 'rows',
      name: 'drill.checks',
      label: t('field.checks'),
      add: t('field.addCheck'),
      optional: true,
      when,
      columns: [
        { kind: 'line', name: 'name', label: t('field.name'), half: true },
        { kind: 'script', name: 'query', label: t('field.query') },
      ],
    },
  ];
};

export const backupForm = (t: RecoveryT): DocumentForm => ({
  fieldsOf: () => backupFields(t),
  toModel: (file) => ({ encrypted: true, ...file }),
  // Drills are off without a scratch folder.
  toFile: ({ drill, ...policy }) =>
    valueAt(drill, 'scratch') ? withIdsAt({ ...policy, drill }, { 'drill.checks': 'check' }) : policy,
});

export const securityFields = (t: RecoveryT, s: SecurityT): Field[] => [
  { kind: 'number', name: 'everyDays', label: s('field.everyDays'), placeholder: '92', optional: true },
  {
    kind: 'text',
    name: 'accounts',
    label: s('field.accounts'),
    hint: s('field.accountsHint'),
    optional: true,
  },
  {
    kind: 'rows',
    name: 'checks',
    label: s('field.checks'),
    hint: s('field.checksHint'),
    add: t('field.addCheck'),
    optional: true,
    columns: [
      { kind: 'line', name: 'id', label: t('field.id'), half: true },
      { kind: 'line', name: 'name', label: t('field.name'), half: true, optional: true },
      { kind: 'text', name: 'query', label: s('field.query') },
    ],
  },
  {
    kind: 'rows',
    name: 'conflicts',
    label: s('field.conflicts'),
    add: s('field.addConflict'),
    optional: true,
    columns: [
      { kind: 'line', name: 'role', label: s('field.role'), half: true },
      { kind: 'line', name: 'with', label: s('field.with'), half: true },
    ],
  },
  { kind: 'heading', name: 'patchHeading', label: s('field.patchDays') },
  ...(['critical', 'high', 'medium', 'low'] as const).map(
    (severity): Field => ({
      kind: 'number',
      name: `patchDays.${severity}`,
      label: s(`severity.${severity}`),
      placeholder: String(defaultPatchDays[severity]),
      optional: true,
      quarter: true,
    }),
  ),
];

/** A policy that exists is changed with a reason. */
export const withReason = (t: RecoveryT, fields: Field[], policy: object | undefined): Field[] =>
  policy
    ? [...fields, { kind: 'line', name: 'reason', label: t('reason'), optional: isReasonOptional }]
    : fields;
