/** How far the report of an ended period has come, and its next step. */

import { Alert, Button, Group, Text } from '@mantine/core';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import { isQuarterOf, sendsUnsigned } from '@perennial/domain/contracts/quarterly-report/sending';
import { useMutation } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { Failed } from '../../../parts/state.tsx';
import type { Contract } from '../contract/index.ts';
import { type Quarterly, useSeal } from './queries.ts';
import { Sending } from './sending.tsx';

const Signing = ({ of, quarterly: { sealedAt, review } }: { of: ReportInput; quarterly: Quarterly }) => {
  const [t, { can }] = [useT(), useMe()];
  const { mutate, isPending, error } = useMutation({ mutationFn: useSeal(of) });
  if (!review && !can('report.seal')) return null;
  const isReturned = review?.state === 'returned';
  return (
    <Alert color={isReturned ? 'orange' : 'gray'} role="status">
      <Group>
        <Text size="sm" flex={1}>
          {t(sealedAt === null ? 'reportPage.sealHint' : `reportReview.${review?.state ?? 'none'}`)}
        </Text>
        {review && review.state !== 'open' && can('approval.read') ? (
          <ButtonLink size="xs" variant="default" to="/approvals/$no" params={{ no: review.approval }}>
            {t('reportReview.approval')}
          </ButtonLink>
        ) : null}
        {(sealedAt === null || isReturned) && can('report.seal') ? (
          <Button size="xs" loading={isPending} onClick={() => mutate()}>
            {t(isReturned ? 'reportReview.again' : 'reportPage.seal')}
          </Button>
        ) : null}
      </Group>
      {error ? <Failed error={error} /> : null}
    </Alert>
  );
};

export const NextStep = ({
  of,
  contract,
  quarterly,
}: {
  of: ReportInput;
  contract: Contract;
  quarterly: Quarterly;
}) => {
  const [t, me] = [useT(), useMe()];
  const { state, approval } = quarterly.review ?? {};
  if (state === 'sent' && !approval)
    return (
      <Alert color="gray" role="status">
        {t('reportSend.sent')}
      </Alert>
    );
  const maySend = me.can('report.seal') && sendsUnsigned(me, contract) && isQuarterOf(contract, of.period);
  if (!maySend || state === 'sent') return <Signing of={of} quarterly={quarterly} />;
  return <Sending of={of} isAwaitingSignatures={state !== undefined && state !== 'returned'} />;
};
