import { Alert, Button, Text } from '@mantine/core';
import type { ApprovalDetail } from '@perennial/client/client';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { HeldNotice } from '../../customers/customer/index.ts';
import { Signing } from './signing.tsx';

/** How this user decides the approval: by signing, or as an owner on the page of the mailed link. */
export const Decision = ({ approval }: { approval: ApprovalDetail }) => {
  const c = useMessages(confirmationMessages);
  const me = useMe();
  const { ownerUrl, policy, state, missing, waitsForMe, customer, outdated } = approval;
  const awaitsOwner =
    !me.customer && state === 'pending' && missing.some(({ role }) => role === 'customer-owner');
  const awaitsConfirmation = awaitsOwner && policy.confirmable;
  return (
    <>
      {outdated ? (
        <Alert color="orange" role="note">
          {outdated}
        </Alert>
      ) : null}
      {awaitsOwner && me.can('register.read') ? <HeldNotice customer={customer} /> : null}
      {awaitsConfirmation ? <Text size="sm">{c('forStaff')}</Text> : null}
      {ownerUrl && !outdated ? (
        <Button component="a" href={ownerUrl} w="fit-content">
          {c(policy.confirmable ? 'withCode' : 'invite')}
        </Button>
      ) : null}
      {waitsForMe || !(ownerUrl || awaitsConfirmation) ? <Signing approval={approval} /> : null}
    </>
  );
};
