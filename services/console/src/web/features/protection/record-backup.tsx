import { TextInput } from '@mantine/core';
import { postForm } from '../../api/client.ts';
import { bind } from '../../parts/form/bind.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import type { Field } from '../../parts/form/fields.ts';
import { useRecoveryT } from './parts.tsx';

/** Records one backup by hand, and shows the address to which a backup job reports. */
export const RecordBackup = ({ id }: { id: string }) => {
  const t = useRecoveryT();
  const fields: Field[] = [
    { kind: 'instant', name: 'finishedAt', label: t('backups.finished'), half: true },
    {
      kind: 'pick',
      name: 'status',
      label: t('state'),
      choices: [
        { value: 'ok', label: t('backups.good') },
        { value: 'failed', label: t('backups.failed') },
      ],
      initially: 'ok',
      half: true,
    },
    { kind: 'line', name: 'id', label: t('field.name'), optional: true },
    { kind: 'flag', name: 'encrypted', label: t('backups.encrypted') },
    {
      kind: 'slot',
      name: 'url',
      label: '',
      render: () => (
        <TextInput readOnly label={t('backups.url')} value={`${location.origin}/v1/sites/${id}/backups`} />
      ),
    },
  ];
  return (
    <DialogButton
      label={t('backups.record')}
      form={bind(fields, undefined)}
      changes={['protection']}
      send={(body) =>
        postForm('/v1/sites/{id}/backups', { params: { id }, body: { ...body, detail: t('backups.byHand') } })
      }
    />
  );
};
