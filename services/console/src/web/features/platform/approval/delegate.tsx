/** Lets a colleague sign in the user's place for a limited time. */

import { Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useDirectory } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { type Approval, useApprovalCommand } from './queries.ts';

export const Delegate = ({
  approval: { no, state, waitsForMe, policy, missing },
}: {
  approval: Approval;
}) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const me = useMe();
  const { give } = useApprovalCommand(no);
  const role = missing.find((seat) => me.roles.includes(seat.role))?.role;
  const { colleagues } = useDirectory();
  if (state !== 'pending' || !waitsForMe || !policy.delegation || !role) return null;
  // Two colleagues may have the same name.
  const choices = colleagues.map(({ id, name, email = id }) => ({ value: id, label: `${name} (${email})` }));
  const to = { name: 'to', label: d('delegate.to'), half: true } as const;
  return (
    <DialogButton
      label={d('delegate.do')}
      form={bind(
        [
          me.customer === undefined
            ? { ...to, kind: 'entry', of: 'people' }
            : { ...to, kind: 'pick', choices },
          { kind: 'instant', name: 'until', label: d('delegate.until'), half: true },
          { kind: 'line', name: 'reason', label: t('common.reason') },
        ],
        { role },
      )}
      send={(body, key) => give('delegate', body, key)}
      changes={['approvals']}
    />
  );
};

export const Delegations = ({ approval: { delegations } }: { approval: Approval }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const instant = useInstant();
  return delegations.map(({ from, to, role, since, until, reason }) => (
    <Text key={`${from.id} ${to.id} ${since}`} size="sm" style={{ overflowWrap: 'anywhere' }}>
      {d('delegate.given', {
        from: from.name,
        to: to.name,
        role: t(`role.${role}`),
        time: instant(until),
        reason,
      })}
    </Text>
  ));
};
