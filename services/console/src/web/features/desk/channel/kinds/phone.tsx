import { inboundMessages } from '@perennial/messages/desk/inbound';
import { useMessages } from '../../../../i18n/hooks.ts';
import { CopyField, randomToken } from '../copy-field.tsx';
import type { KindView } from '../kind.ts';

export const usePhoneKind = (): KindView => {
  const s = useMessages(inboundMessages);
  return {
    label: s('phone.kind'),
    about: s('phone.about'),
    fields: ({ tenant, exists }) => [
      {
        kind: 'line',
        name: 'credentials.token',
        sensitive: true,
        label: s('phone.token'),
        initially: exists ? '' : randomToken(),
      },
      {
        kind: 'slot',
        name: 'url',
        label: s('phone.url'),
        when: (values) => Boolean(values['credentials.token']),
        render: (values) => (
          <CopyField
            label={s('phone.url')}
            hint={s('phone.urlHint')}
            value={`${location.origin}/hooks/cti/${tenant}/${values.id}/${values['credentials.token']}`}
          />
        ),
      },
    ],
  };
};
