/** Fields that the forms of WeCom and Aliyun share. */
import type { providersMessages } from '@perennial/messages/platform/providers';
import type { Field } from '../../../../parts/form/fields.ts';

export type ProviderT = ReturnType<typeof providersMessages>;

export const ackWait = (s: ProviderT, initially: string): Field => ({
  kind: 'number',
  name: 'settings.ackWaitSeconds',
  label: s('provider.ackWait'),
  hint: s('provider.ackWaitHint'),
  initially,
});

/** Left empty, the URL is the provider's own. */
export const advanced = (s: ProviderT): Field[] => [
  { kind: 'heading', name: 'advanced', label: s('provider.advanced') },
  {
    kind: 'line',
    name: 'settings.apiUrl',
    label: s('provider.apiUrl'),
    hint: s('provider.urlHint'),
    optional: true,
  },
];
