/** Flags a finalised report whose figures no longer hold, and leads to its correction. */
import { Alert, List, Stack } from '@mantine/core';
import type { SignedReport } from '@perennial/client/client';
import { differenceLines, standingTitle } from '@perennial/compose/correction';
import { isAddedLater } from '@perennial/domain/customers/correction/rules';
import { correctionMessages } from '@perennial/messages/customers/correction';
import { useQuery } from '@tanstack/react-query';
import { api } from '../api/client.ts';
import { useMe } from '../api/me.ts';
import { useLocale, useT } from '../i18n/hooks.ts';
import { DialogButton } from './form/dialog-button.tsx';
import { TextLink } from './links.tsx';
import { Failed } from './state.tsx';

type Of = { contract: string; report: string };

const ReportLink = ({ kind, contract, report, text }: Of & Pick<SignedReport, 'kind'> & { text: string }) =>
  kind === 'annual' ? (
    <TextLink to="/annual-reviews/$id" params={{ id: report }} size="sm" underline="always">
      {text}
    </TextLink>
  ) : (
    <TextLink to="/reports" search={{ contract, period: report }} size="sm" underline="always">
      {text}
    </TextLink>
  );

const Correct = ({ contract: id, report }: Of) => (
  <DialogButton
    label={correctionMessages(useLocale())('correct')}
    form={{
      fields: [{ kind: 'text', name: 'reason', label: useT()('common.reason') }],
      bodyOf: ({ reason = '' }) => ({ report, reason }),
    }}
    send={(body) => api.post('/v1/contracts/{id}/corrections', { params: { id }, body })}
    changes={['signed-reports']}
  />
);

export const ReportStanding = ({ contract, report }: Of) => {
  const [locale, { can }] = [useLocale(), useMe()];
  const c = correctionMessages(locale);
  const { data, error } = useQuery({
    queryKey: ['signed-reports', contract, report],
    queryFn: ({ signal }) =>
      api.get('/v1/contracts/{id}/signed-reports', { params: { id: contract }, query: { report }, signal }),
  });
  if (error) return <Failed error={error} />;
  if (!data?.items[0]) return null;
  const { kind, differences, correction, corrects } = data.items[0];
  const link = (other: string, code: 'title' | 'corrected' | 'pending') => (
    <ReportLink kind={kind} contract={contract} report={other} text={c(code, { report: other })} />
  );
  if (differences.length === 0 && !correction) return corrects ? link(corrects, 'title') : null;
  return (
    <Alert
      color={isAddedLater(differences) ? 'gray' : 'orange'}
      role="note"
      title={standingTitle({ report, differences }, locale)}
    >
      <Stack gap="xs" align="start">
        <List size="sm">
          {differenceLines(differences, data.currency, locale).map((line) => (
            <List.Item key={line}>{line}</List.Item>
          ))}
        </List>
        {correction ? link(correction.report, correction.isSigned ? 'corrected' : 'pending') : null}
        {!correction && can('report.seal') ? <Correct contract={contract} report={report} /> : null}
      </Stack>
    </Alert>
  );
};
