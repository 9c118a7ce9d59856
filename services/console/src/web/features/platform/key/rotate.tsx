/** One button for all keys, because a rotated key's row disappears while its new secret is still shown. */
import { Text } from '@mantine/core';
import { api } from '../../../api/client.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Secret } from '../../../parts/secret.tsx';

export const RotateKey = ({ keys }: { keys: readonly { id: string; name: string }[] }) => {
  const t = useT();
  return (
    <DialogButton
      label={t('apiKey.rotate')}
      disabled={keys.length === 0}
      intro={<Text size="sm">{t('apiKey.rotateHint')}</Text>}
      form={{
        fields: [
          {
            kind: 'pick',
            name: 'id',
            label: t('apiKey.key'),
            choices: keys.map(({ id, name }) => ({ value: id, label: name })),
            initially: keys.length === 1 ? keys[0]?.id : undefined,
          },
          { kind: 'line', name: 'reason', label: t('common.reason') },
        ],
        bodyOf: ({ id = '', reason = '' }) => ({ id, reason: reason.trim() }),
      }}
      send={({ id, reason }) => api.post('/v1/keys/{id}/rotate', { params: { id }, body: { reason } })}
      answer={({ secret }) => <Secret secret={secret} />}
      changes={['admin']}
    />
  );
};
