/** The signatures of an approval: given, void and missing. */

import { Badge, Button, Group, Stack, Text, Timeline } from '@mantine/core';
import { spareOf } from '@perennial/domain/platform/approval/signers';
import { accountChangeMessages } from '@perennial/messages/platform/account-change';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { given } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { type Approval, useApprovalCommand } from './queries.ts';

type Signature = Approval['signatures'][number];

const SignatureLine = ({ signature }: { signature: Signature }) => {
  const t = useT();
  const locale = useLocale();
  const { role, meaning, at, reason, onBehalfOf, purpose, void: gone } = signature;
  return (
    <>
      <Text size="xs" c="dimmed">
        {[
          t(`role.${role}`),
          t(`meaning.${meaning}`),
          signature.authentication === 'mailed-code' && confirmationMessages(locale)('method'),
          onBehalfOf && t('signature.onBehalfOf', { name: onBehalfOf.name }),
          purpose === 'break-glass' && t('signature.emergency'),
        ]
          .filter(Boolean)
          .join(' · ')}{' '}
        · <Instant at={at} />
      </Text>
      {reason ? <Text size="sm">{reason}</Text> : null}
      {signature.accountChanges?.map((change) => (
        <Text key={`${change.kind} ${change.at}`} size="xs" fw={600}>
          {accountChangeMessages(locale)(change.kind)} · <Instant at={change.at} />
        </Text>
      ))}
      {gone ? (
        <Badge size="sm" color="gray" variant="light" tt="none">
          {gone.why === 'revoked' ? t('signature.revoked') : t('signature.void')}
        </Badge>
      ) : null}
    </>
  );
};

export const Seats = ({ approval }: { approval: Approval }) => {
  const t = useT();
  const me = useMe();
  const { give } = useApprovalCommand(approval.no);
  const [open, setOpen] = useState(false);
  const { signatures, missing, state } = approval;
  const isLeftToRequired =
    missing.reduce((sum, { count, required }) => sum + (required ? 0 : count), 0) <= spareOf(approval.policy);
  const mine = signatures.find(({ by, void: gone }) => by.id === me.id && gone === undefined);
  const revocable = mine !== undefined && (state === 'pending' || state === 'approved') && !approval.closed;
  return (
    <Stack gap="xs">
      <Timeline active={signatures.length - 1} bulletSize={16} lineWidth={2}>
        {signatures.map((signature) => (
          <Timeline.Item
            key={signature.id}
            title={signature.by.name}
            color={signature.verdict === 'reject' ? 'red' : signature.void ? 'gray' : 'teal'}
          >
            <SignatureLine signature={signature} />
          </Timeline.Item>
        ))}
        {state === 'pending'
          ? missing.map(({ role, count, required }) => (
              <Timeline.Item key={role} title={t(`role.${role}`)}>
                <Text size="xs" c="dimmed">
                  {t(isLeftToRequired && !required ? 'signature.optional' : 'signature.pending')}
                  {count > 1 ? ` × ${count}` : ''}
                </Text>
              </Timeline.Item>
            ))
          : null}
      </Timeline>
      {revocable ? (
        <Group>
          <Button size="xs" variant="default" onClick={() => setOpen(true)}>
            {t('signature.revoke')}
          </Button>
        </Group>
      ) : null}
      <Dialog opened={open} onClose={() => setOpen(false)} title={t('signature.revoke')}>
        <FieldsForm
          form={{
            fields: [{ kind: 'text', name: 'reason', label: t('common.reason') }],
            bodyOf: (values) => ({ signature: mine?.id, ...given(values, 'reason') }),
          }}
          button={t('signature.revoke')}
          send={(body, key) => give('revoke', body, key)}
          onDone={() => setOpen(false)}
          onBack={() => setOpen(false)}
        />
      </Dialog>
    </Stack>
  );
};
