/** The renewal that created a contract, and the one that continues it. */
import { Alert, Group, Text } from '@mantine/core';
import type { Contract, Renewal as RenewalRecord, RenewalStatus } from '@perennial/client/client';
import { renewalLines, renewalMessages, renewalWords } from '@perennial/features/customers/renewal/messages';
import { useQuery } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { Failed } from '../../../parts/state.tsx';
import { Renew } from './form.tsx';
import { CustomerLoss } from './loss.tsx';

const State = ({
  renewal,
  status: { hasOwner, isHeld },
}: {
  renewal: RenewalRecord;
  status: RenewalStatus;
}) => {
  const [r, mayWrite] = [useMessages(renewalMessages), useMe().can('contract.write')];
  const { contract: id, state, approval, onPaper, isUnconfirmed } = renewal;
  const [title, ...lines] = renewalLines(renewal, useLocale());
  const isAsking = state === 'pending' && (!onPaper || isUnconfirmed);
  const step = onPaper ? 'request' : 'withdraw';
  const hasStep = mayWrite && (onPaper ? isUnconfirmed && hasOwner && !isAsking : isAsking);
  return (
    <Alert
      color={isUnconfirmed || state === 'refused' ? 'orange' : 'gray'}
      role="note"
      title={title}
      translate="no"
    >
      <Group gap="xs">
        <Text size="sm">
          {lines.join(' ')} {isAsking && isHeld && mayWrite ? r('held') : null}
        </Text>
        {approval && isAsking ? (
          <ButtonLink to="/approvals/$no" params={{ no: approval }} size="xs" variant="default">
            {r('openApproval')}
          </ButtonLink>
        ) : null}
        {hasStep ? (
          <DialogButton
            label={r(step)}
            intro={lines[0]}
            form={{ fields: [], bodyOf: () => ({}) }}
            send={() => api.post(`/v1/contracts/{id}/renewal/${step}`, { params: { id } })}
            changes={['contract']}
          />
        ) : null}
      </Group>
    </Alert>
  );
};

const ReviewOffer = ({ id, offer }: { id: string; offer: NonNullable<RenewalStatus['reviewOffer']> }) => {
  const [r, locale, { can }] = [useMessages(renewalMessages), useLocale(), useMe()];
  const { no, fees, remark } = offer;
  const terms = fees.map((fee) => r('terms', renewalWords({ ...offer, fee }, locale))).join(' ');
  return (
    <Alert color={remark ? 'orange' : 'gray'} role="note" title={r('reviewOffer', { no })} translate="no">
      <Group gap="xs">
        <Text size="sm">
          {terms} {remark ? r('remark', { remark }) : null}
        </Text>
        {can('contract.write') ? (
          <DialogButton
            label={r('withdraw')}
            intro={terms}
            form={{ fields: [], bodyOf: () => ({}) }}
            send={() => api.post('/v1/contracts/{id}/renewal/withdraw', { params: { id } })}
            changes={[]}
          />
        ) : null}
      </Group>
    </Alert>
  );
};

export const Renewal = ({ contract }: { contract: Contract }) => {
  const [r, { can }] = [useMessages(renewalMessages), useMe()];
  const { id, customer } = contract;
  const { data, error } = useQuery({
    // Attaching a paper can settle a renewal, and invalidates the queries under this key.
    queryKey: ['contract', id, 'papers', 'renewal'],
    queryFn: ({ signal }) =>
      api.get('/v1/contracts/{id}/renewal', { params: { id }, signal, headers: background }),
    refetchInterval: ({ state }) => (state.data?.latest?.state === 'pending' ? 3_000 : false),
    staleTime: 0,
    enabled: can('fee.read'),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  const { origin, latest, next, reviewOffer } = data;
  return (
    <>
      {origin && (!latest || origin.isUnconfirmed) ? <State renewal={origin} status={data} /> : null}
      {latest && latest.state !== 'withdrawn' ? <State renewal={latest} status={data} /> : null}
      {reviewOffer && !next ? <ReviewOffer id={id} offer={reviewOffer} /> : null}
      {next ? (
        <Group>
          <ButtonLink to="/contracts/$id" params={{ id: next }} size="xs" variant="default">
            {r('openNext')}
          </ButtonLink>
        </Group>
      ) : (
        <CustomerLoss customer={customer}>
          {contract.to < '9000' ? <Renew contract={contract} status={data} /> : null}
        </CustomerLoss>
      )}
    </>
  );
};
