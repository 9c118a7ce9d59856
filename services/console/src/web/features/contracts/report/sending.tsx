/** Sends an ended quarter's report that needs no signatures. */
import { Alert, Group, Text } from '@mantine/core';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Failed } from '../../../parts/state.tsx';

export const Sending = ({ of, isAwaitingSignatures }: { of: ReportInput; isAwaitingSignatures: boolean }) => {
  const [t, locale] = [useT(), useLocale()];
  const { data, error } = useQuery({
    queryKey: ['contract', of.contract, 'report-recipients'],
    queryFn: ({ signal }) =>
      api.get('/v1/contracts/{id}/report-recipients', { params: { id: of.contract }, signal }),
    staleTime: 0,
  });
  if (!data) return error ? <Failed error={error} /> : null;
  const recipients = new Intl.ListFormat(locale).format(
    data.recipients.map(({ name, email }) => (name ? `${name} <${email}>` : email)),
  );
  return (
    <Alert color="gray" role="status">
      <Group>
        <Text size="sm" flex={1}>
          {t(recipients ? 'reportSend.hint' : 'reportSend.nobody')}{' '}
          {isAwaitingSignatures ? t('reportSend.withdraws') : null}{' '}
          {data.isHeld ? t('reportSend.held') : null}
        </Text>
        <DialogButton
          variant="filled"
          disabled={!recipients}
          label={t('reportSend.open')}
          submit={t('reportSend.submit')}
          intro={t('reportSend.intro', { recipients })}
          form={{ fields: [], bodyOf: () => ({}) }}
          send={() => api.post('/v1/reports/quarterly/send', { body: of })}
          changes={[]}
        />
      </Group>
    </Alert>
  );
};
