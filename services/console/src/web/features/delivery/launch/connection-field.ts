import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Codec, Field } from '../../../parts/form/fields.ts';
import { secretsQuery } from '../../platform/secret/index.ts';

const secret: Codec = {
  read: String,
  write: (text) => (text.includes(':') ? text.trim() : `secret:${text.trim()}`),
};

/** Offers the secrets, and `more` connections. */
export const useConnectionField = (side: 'source' | 'target', more: readonly string[] = []): Field => {
  const d = useMessages(deliveryMessages);
  const secrets = useQuery({ ...secretsQuery, enabled: useMe().can('secret.manage') }).data?.items;
  return {
    // An engineer may name a secret, but not list them.
    ...(secrets
      ? { kind: 'pick', choices: choicesOf([...secrets.map(({ name }) => name), ...more]) }
      : { kind: 'line', placeholder: side === 'source' ? 'OLD_ERP' : 'NEW_ERP' }),
    name: `${side}.connection`,
    label: d(`draft.${side}`),
    hint: d('draft.secretHint'),
    codec: secret,
    half: true,
  };
};
