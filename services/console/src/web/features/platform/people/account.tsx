/** A person's account: invitation, resets, and the confirmation after a reset. */
import { Alert, Group, Stack, Text } from '@mantine/core';
import type { PersonOverview } from '@perennial/client/client';
import { setupMessages } from '@perennial/messages/platform/setup';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { InvitationLink } from './invitation.tsx';
import { invite } from './queries.ts';

export const Account = ({ person }: { person: PersonOverview }) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const me = useMe();
  const instant = useInstant();
  const { id, email, accounts, invitation, status } = person;
  const isOther = me.id !== id && status !== 'deactivated';
  const mayManage = isOther && me.can('person.manage');
  const reason = { kind: 'line', name: 'reason', label: t('common.reason') } as const;
  return (
    <Section
      title={s('account.title')}
      actions={
        mayManage && accounts.length === 0 ? (
          <DialogButton
            variant={invitation ? 'default' : 'filled'}
            label={s(invitation ? 'invite.again' : 'invite.send')}
            title={s('invite.send')}
            form={{
              fields: [
                { kind: 'email', name: 'email', label: t('common.email'), initially: email },
                {
                  ...reason,
                  initially: s(`person.reason.${person.customer === undefined ? 'staff' : 'customer'}`),
                },
              ],
              bodyOf: (values) => given(values, 'email', 'reason'),
            }}
            send={(body) => invite(id, body)}
            answer={(sent, close) => <InvitationLink invitation={sent} onDone={close} />}
            changes={['admin']}
          />
        ) : null
      }
    >
      {accounts.length > 0 ? null : (
        <Text size="sm" c="dimmed">
          {invitation
            ? s('invite.pending', { email: invitation.email, time: instant(invitation.expiresAt) })
            : s('account.none')}
        </Text>
      )}
      {accounts.map(({ account, email: address, lockedUntil, signingSuspended }) => (
        <Stack key={account} gap="xs">
          <Text size="sm">{s('account.signsIn', { email: address })}</Text>
          {email && email.toLowerCase() !== address && status !== 'deactivated' ? (
            <Alert color="orange" role="note">
              {s('account.otherEmail')}
            </Alert>
          ) : null}
          {lockedUntil && Date.parse(lockedUntil) > Date.now() ? (
            <Alert color="red" role="note">
              {s('account.locked', { time: instant(lockedUntil) })}
            </Alert>
          ) : null}
          {signingSuspended ? (
            <Alert color="orange" role="note">
              {s('account.suspended')}
            </Alert>
          ) : null}
          <Group gap="xs">
            {(mayManage ? (['password', 'totp'] as const) : []).map((what) => (
              <DialogButton
                key={what}
                label={s(`account.reset.${what}`)}
                intro={<Text size="sm">{s(`account.resetHint.${what}`)}</Text>}
                form={{
                  fields: [reason],
                  bodyOf: (values) => ({ what, account, ...given(values, 'reason') }),
                }}
                send={(body) => postForm('/v1/people/{id}/reset', { params: { id }, body })}
                answer={() => (
                  <Text size="sm" role="status">
                    {s(`account.resetDone.${what}`)}
                  </Text>
                )}
                changes={['admin']}
              />
            ))}
            {signingSuspended && isOther && me.can('person.confirm') ? (
              <DialogButton
                variant="filled"
                label={s('account.confirm')}
                intro={<Text size="sm">{s('account.confirmHint')}</Text>}
                form={{ fields: [reason], bodyOf: (values) => ({ account, ...given(values, 'reason') }) }}
                send={(body) => postForm('/v1/people/{id}/confirm', { params: { id }, body })}
                changes={['admin']}
              />
            ) : null}
          </Group>
        </Stack>
      ))}
    </Section>
  );
};
