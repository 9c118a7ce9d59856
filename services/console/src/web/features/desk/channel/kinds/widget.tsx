import { selfServiceMessages } from '@perennial/messages/desk/self-service';
import { useNameOf } from '../../../../api/directory.ts';
import { useMe } from '../../../../api/me.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { valueAt } from '../../../../parts/form/bind.ts';
import { CopyField, randomToken } from '../copy-field.tsx';
import type { KindView } from '../kind.ts';

const lines = {
  read: (value: unknown) => (Array.isArray(value) ? value.join('\n') : ''),
  write: (text: string) => text.split(/\s+/).filter(Boolean),
};

export const useWidgetKind = (): KindView => {
  const t = useT();
  const s = useMessages(selfServiceMessages);
  const nameOf = useNameOf();
  const { tenant } = useMe();
  return {
    label: s('widget.kind'),
    about: s('widget.about'),
    fields: ({ exists }) => [
      { kind: 'entry', of: 'customers', name: 'settings.customer', label: t('common.customer') },
      {
        kind: 'text',
        name: 'settings.origins',
        label: s('widget.origins'),
        hint: s('widget.originsHint'),
        codec: lines,
      },
      {
        kind: 'line',
        name: 'credentials.signingKey',
        sensitive: true,
        label: s('widget.key'),
        hint: s('widget.keyHint'),
        initially: exists ? '' : randomToken(),
      },
    ],
    summary: ({ settings }) => nameOf('customers', String(valueAt(settings, 'customer'))) ?? '',
    extra: ({ id }) => (
      <CopyField
        label={s('widget.tag')}
        hint={s('widget.tagHint')}
        value={`<script src="${location.origin}/hooks/widget/${tenant}/${id}/widget.js" data-token="TOKEN" async></script>`}
      />
    ),
  };
};
