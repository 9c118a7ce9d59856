/** A channel that an administrator has set up: a mailbox, a WeCom app, a phone system. */

import type { Coded } from '@perennial/messages/message';
import { z } from 'zod';
import { reasonIfChanged } from '../../platform/reason/schema.ts';
import { aliyunSmsKind, aliyunVoiceKind } from './kinds/aliyun.ts';
import { emailGatewayKind, imapKind } from './kinds/email.ts';
import { ctiKind } from './kinds/phone.ts';
import { dingtalkRobotKind, feishuRobotKind, wecomRobotKind } from './kinds/robot.ts';
import { wecomAppKind, wecomKfKind } from './kinds/wecom.ts';
import { widgetKind } from './kinds/widget.ts';

export const channelKinds = {
  'imap': imapKind,
  'email-gateway': emailGatewayKind,
  'wecom-app': wecomAppKind,
  'wecom-kf': wecomKfKind,
  'wecom-robot': wecomRobotKind,
  'dingtalk-robot': dingtalkRobotKind,
  'feishu-robot': feishuRobotKind,
  'aliyun-sms': aliyunSmsKind,
  'aliyun-voice': aliyunVoiceKind,
  'cti': ctiKind,
  'widget': widgetKind,
};
export type ChannelKind = keyof typeof channelKinds;

export const channelKindNames = Object.keys(channelKinds) as [ChannelKind, ...ChannelKind[]];

export const maxChannels = 200;

const jsonRecord = z.record(z.string(), z.unknown());

export const channelBody = z.strictObject({
  kind: z.enum(channelKindNames),
  name: z.string().trim().min(1).max(100),
  enabled: z.boolean().default(true),
  settings: jsonRecord.default({}).describe('They depend on the kind'),
  credentials: jsonRecord
    .default({})
    .describe('Those that are left out keep their values, unless a host, URL or provider changes'),
  reason: reasonIfChanged,
});

export type SettingsOf<K extends ChannelKind> = z.infer<(typeof channelKinds)[K]['settings']>;
export type CredentialsOf<K extends ChannelKind> = z.infer<(typeof channelKinds)[K]['credentials']>;

export type ChannelHealth = Partial<Coded<'error'>> & {
  okAt?: number;
  failedAt?: number;
  /** The first failure since it last worked. */
  failingSince?: number;
};

export type ChannelConfig<K extends ChannelKind = ChannelKind> = {
  [Kind in K]: {
    tenant: string;
    id: string;
    kind: Kind;
    name: string;
    enabled: boolean;
    settings: SettingsOf<Kind>;
    /** Grows with every change of settings or credentials, so that a listener knows when to reconnect. */
    rev: number;
    health: ChannelHealth;
  };
}[K];

/** A channel with its credentials, for the process that uses them. No response may contain it. */
export type OpenChannel<K extends ChannelKind = ChannelKind> = {
  [Kind in K]: ChannelConfig<Kind> & { credentials: CredentialsOf<Kind> };
}[K];
