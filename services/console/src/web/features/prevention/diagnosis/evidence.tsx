/** On a ticket that a self-diagnosis opened: what its checks found. */
import { Stack, Text, Title } from '@mantine/core';
import { diagnosisMessages } from '@perennial/features/prevention/diagnosis/messages';
import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Failed } from '../../../parts/state.tsx';
import { Findings } from './findings.tsx';

export const DiagnosisEvidence = ({ no }: { no: string }) => {
  const t = useT();
  const s = useMessages(selfServiceMessages);
  const d = useMessages(diagnosisMessages);
  const { data, error } = useQuery({
    queryKey: ['ticket', no, 'diagnoses'],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}/diagnoses', { params: { no }, signal }),
  });
  const [diagnosis] = data?.items ?? [];
  if (!diagnosis) return error ? <Failed error={error} /> : null;
  const { verdict, suggestedClass } = diagnosis;
  return (
    <Stack gap={6} component="section" aria-label={t('page.diagnosis')}>
      <Title order={2}>{t('page.diagnosis')}</Title>
      <Text size="sm" fw={500}>
        {verdict ? d(`verdict.${verdict}`) : s('diagnosis.running')}
      </Text>
      <Findings diagnosis={diagnosis} />
      {suggestedClass ? (
        <Text size="sm">{s('diagnosis.suggested', { name: t(`category.${suggestedClass}`) })}</Text>
      ) : null}
    </Stack>
  );
};
