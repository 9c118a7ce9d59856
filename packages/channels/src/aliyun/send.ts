/** SMS and voice calls. They carry an approved template and the number of what they are about, never free text. */

import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { msg, type Text } from '@perennial/messages/message';
import { parsePhoneNumberFromString } from 'libphonenumber-js';
import { type Channel, DeliveryFailed, type Message } from '../port.ts';
import { type ProviderStore, withChannel, withinLimit } from '../provider.ts';
import type { AliyunApi } from './api.ts';

type Templated = Pick<Message, 'tenant' | 'key' | 'to' | 'about' | 'page'>;

const refuse = (reason: Text): never => {
  throw new DeliveryFailed(reason, { retryable: false });
};

/** As Aliyun takes it: a mainland number as it is dialled there, any other with its country code. */
export const dialled = (phone: string): string => {
  const number = parsePhoneNumberFromString(phone, 'CN');
  if (!number?.isValid()) return refuse(msg('sender.phone', { phone: JSON.stringify(phone) }));
  if (number.countryCallingCode !== '86') return number.number.slice(1);
  return /^1[3-9]/.test(number.nationalNumber) ? number.nationalNumber : `0${number.nationalNumber}`;
};

/** A variable may have 35 characters. */
const variablesOf = ({ about = '' }: Templated): string => JSON.stringify({ ticket: about.slice(0, 35) });

export const sendSms = (
  store: ProviderStore,
  api: AliyunApi,
  account: OpenChannel<'aliyun-sms'>,
  message: Templated,
) => {
  const { tenant, key, page } = message;
  const { signName, pageTemplate, noticeTemplate } = account.settings;
  const address = dialled(message.to);
  const parameters = {
    PhoneNumbers: address,
    SignName: signName,
    TemplateCode: (page ? pageTemplate : noticeTemplate) ?? refuse(msg('sender.noTemplate')),
    TemplateParam: variablesOf(message),
  };
  return withinLimit(store, { tenant, budget: page ? 'sms-page' : 'sms-notice', address, key }, () =>
    api(account, { action: 'SendSms', version: '2017-05-25', parameters }),
  );
};

export const placeCall = (
  store: ProviderStore,
  api: AliyunApi,
  account: OpenChannel<'aliyun-voice'>,
  message: Templated,
) => {
  const { tenant, key, page } = message;
  const { pageTemplate, callerNumber } = account.settings;
  const address = dialled(message.to);
  const parameters = {
    CalledNumber: address,
    ...(callerNumber && { CalledShowNumber: callerNumber }),
    TtsCode: page ? pageTemplate : refuse(msg('sender.noTemplate')),
    TtsParam: variablesOf(message),
    PlayTimes: '3',
  };
  return withinLimit(store, { tenant, budget: 'voice', address, key }, () =>
    api(account, { action: 'SingleCallByTts', version: '2017-05-25', parameters }),
  );
};

export const smsChannel = (store: ProviderStore, api: AliyunApi): Channel => ({
  deliver: (message) =>
    withChannel(store, { kind: 'aliyun-sms', tenant: message.tenant }, (account) =>
      sendSms(store, api, account, message),
    ),
});

export const voiceChannel = (store: ProviderStore, api: AliyunApi): Channel => ({
  deliver: (message) =>
    withChannel(store, { kind: 'aliyun-voice', tenant: message.tenant }, (account) =>
      placeCall(store, api, account, message),
    ),
});
