/** Requests the erasure of somebody who has no page of their own: a contact, or a ticket's requester. */
import { erasureMessages } from '@perennial/messages/platform/erasure';
import { useNavigate } from '@tanstack/react-router';
import { postForm } from '../../../../api/client.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../../parts/form/fields.ts';

export const RequestErasure = ({ contact }: { contact?: { id: string; name: string } }) => {
  const [t, e, navigate] = [useT(), useMessages(erasureMessages), useNavigate()];
  const reason: Field = { kind: 'line', name: 'reason', label: t('common.reason') };
  const ticket: Field = {
    kind: 'line',
    name: 'ticket',
    label: e('requester.ticket'),
    hint: e('requester.hint'),
  };
  const title = contact ? e('requestOne', { name: contact.name }) : e('requester');
  return (
    <DialogButton
      {...(contact && {
        'size': 'compact-xs',
        'variant': 'subtle',
        'mih': 24,
        'aria-label': title,
        'draftName': contact.id,
      })}
      label={contact ? e('requestShort') : title}
      title={title}
      submit={e('request')}
      intro={e('about')}
      form={{ fields: contact ? [reason] : [ticket, reason], bodyOf: (values) => values }}
      send={async (values) => {
        const params = { id: contact?.id ?? String(values.ticket).trim() };
        const { person } = await postForm('/v1/people/{id}/erase', {
          params,
          body: { reason: values.reason },
        });
        await navigate({ to: '/admin', search: { tab: 'people', person } });
      }}
      changes={['erasures']}
    />
  );
};
