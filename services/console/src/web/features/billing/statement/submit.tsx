/** Sending a statement to the customer's owner, and the state of the last one. */
import { Stack, Text } from '@mantine/core';
import { periodText } from '@perennial/compose/period';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { api } from '../../../api/client.ts';
import type { Answers } from '../../../api/reporting.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';

type Props = { loaded: Answers['reports']['statement'] };

export const SubmitStatement = ({ loaded, onSent }: Props & { onSent: (hasNoSigner: boolean) => void }) => {
  const [a, money, locale] = [useMessages(accountMessages), useMoney(), useLocale()];
  const { contract: id, period, through, currency, closing, paidSince, state, recipients, latest } = loaded;
  const isRunning = through < period.to && !loaded.isAdvance;
  const isConfirmed =
    state === 'confirmed' || (isRunning && latest?.state === 'confirmed' && latest.period.to === through);
  if (isConfirmed || state === 'pending' || through < period.from) return null;
  const days = isRunning ? `${period.from}..${through}` : period.name;
  const facts = [
    a('labelled', { label: a('period'), text: periodText(days, locale) }),
    a('labelled', {
      label: a('closing'),
      text: loaded.unknownBefore ? a('unknown') : money(closing, currency),
    }),
    paidSince && a('labelled', { label: a('receivedSince'), text: money(paidSince, currency) }),
    recipients.length > 0
      ? a('labelled', { label: a('recipients'), text: new Intl.ListFormat(locale).format(recipients) })
      : a('noSigner'),
  ];
  return (
    <DialogButton
      variant="filled"
      label={loaded.isAdvance ? a('sendBill') : a(isRunning ? 'submitToday' : 'submit')}
      submit={a('submit')}
      intro={
        <span translate="no" style={{ whiteSpace: 'pre-line' }}>
          {facts.filter(Boolean).join('\n')}
        </span>
      }
      form={{ fields: [], bodyOf: () => ({ period: days, currency }) }}
      send={async (body) => {
        const { hasNoSigner = false } = await api.post('/v1/contracts/{id}/statement', {
          params: { id },
          body,
        });
        onSent(hasNoSigner);
      }}
      changes={[]}
    />
  );
};

export const LatestStatement = ({ loaded: { latest } }: Props) => {
  const a = useMessages(accountMessages);
  if (!latest) return null;
  const { no, period, state, objection } = latest;
  return (
    <Stack gap={2} role="status" translate="no">
      <TextLink to="/statements/$id" params={{ id: no }} size="sm" fw={600}>
        {[a('latest', { no, ...period }), a(`state.${objection ? 'disputed' : state}`)].join(' · ')}
      </TextLink>
      {objection ? <Text size="sm">{a('objection', { reason: objection })}</Text> : null}
    </Stack>
  );
};
