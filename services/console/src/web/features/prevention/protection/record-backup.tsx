import { Stack, Text } from '@mantine/core';
import { reportLine } from '@perennial/features/prevention/backup-policy/rules/report-line';
import { api, postForm } from '../../../api/client.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Secret } from '../../../parts/secret.tsx';
import { useRecoveryT } from './parts.tsx';

export const ReportLine = ({ url }: { url: string }) => (
  <Stack gap="xs">
    <Text size="sm">{useRecoveryT()('backups.lineHow')}</Text>
    <Secret secret={reportLine(url)} />
  </Stack>
);

export const NewReportLine = ({ id }: { id: string }) => {
  const t = useRecoveryT();
  return (
    <DialogButton
      label={t('backups.line')}
      intro={<Text size="sm">{t('backups.lineIntro')}</Text>}
      form={{ fields: [], bodyOf: () => ({}) }}
      send={() => api.post('/v1/sites/{id}/backup-policy/token', { params: { id } })}
      answer={({ reportUrl }) => <ReportLine url={reportUrl} />}
      changes={['protection']}
    />
  );
};

/** Records one backup by hand. */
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
