import { providersMessages } from '@perennial/messages/platform/providers';
import { useMessages } from '../../../../i18n/hooks.ts';
import type { Field } from '../../../../parts/form/fields.ts';
import type { KindView } from '../kind.ts';
import { ackWait, advanced } from './provider.ts';

const optional = true;

export const useAliyunKinds = (): Record<'aliyun-sms' | 'aliyun-voice', KindView> => {
  const s = useMessages(providersMessages);
  const fieldsWith = (own: Field[], waitSeconds: string): Field[] => [
    { kind: 'line', name: 'credentials.accessKeyId', sensitive: true, label: s('aliyun.keyId'), half: true },
    { kind: 'secret', name: 'credentials.accessKeySecret', label: s('aliyun.keySecret'), half: true },
    {
      kind: 'line',
      name: 'settings.pageTemplate',
      label: s('aliyun.pageTemplate'),
      hint: s('aliyun.pageTemplateHint'),
    },
    ...own,
    ackWait(s, waitSeconds),
    {
      kind: 'line',
      name: 'settings.testPhone',
      label: s('aliyun.testPhone'),
      hint: s('aliyun.testPhoneHint'),
      optional,
    },
    ...advanced(s),
  ];
  const ofSms: Field[] = [
    {
      kind: 'line',
      name: 'settings.noticeTemplate',
      label: s('sms.noticeTemplate'),
      hint: s('sms.noticeTemplateHint'),
      optional,
    },
    { kind: 'line', name: 'settings.signName', label: s('sms.signName') },
  ];
  const caller: Field = {
    kind: 'line',
    name: 'settings.callerNumber',
    label: s('voice.callerNumber'),
    optional,
  };
  return {
    'aliyun-sms': { label: s('sms.kind'), about: s('sms.about'), fields: () => fieldsWith(ofSms, '120') },
    'aliyun-voice': {
      label: s('voice.kind'),
      about: s('voice.about'),
      fields: () => fieldsWith([caller], '180'),
    },
  };
};
