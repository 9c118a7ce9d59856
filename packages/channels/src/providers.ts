import type { RobotKind } from '@perennial/domain/platform/notice/channel';
import { aliyunApi } from './aliyun/api.ts';
import { smsChannel, voiceChannel } from './aliyun/send.ts';
import { guardedFetch } from './guarded-fetch.ts';
import type { Channel } from './port.ts';
import { type ProviderStore, withChannel } from './provider.ts';
import { robotSender } from './robot/send.ts';
import { wecomApi } from './wecom/api.ts';
import { wecomAppChannel } from './wecom/app.ts';
import { wecomKfChannel } from './wecom/kf.ts';

/** The channels that each vendor sets up with its own accounts. `allow` is as for webhooks. */
export const providerChannels = (
  store: ProviderStore,
  allow: readonly string[] = [],
  now: () => number = Date.now,
) => {
  const wecom = wecomApi(allow, now);
  const aliyun = aliyunApi(guardedFetch({ allow }), now);
  const sendByRobot = robotSender(store, allow, now);
  const robot = (kind: RobotKind): Channel => ({
    deliver: (message) =>
      withChannel(store, { kind, tenant: message.tenant, id: message.to }, (one) =>
        sendByRobot(one, message),
      ),
  });
  return {
    'wecom': wecomAppChannel(store, wecom),
    'wecom-kf': wecomKfChannel(store, wecom),
    'wecom-robot': robot('wecom-robot'),
    'dingtalk-robot': robot('dingtalk-robot'),
    'feishu-robot': robot('feishu-robot'),
    'sms': smsChannel(store, aliyun),
    'voice': voiceChannel(store, aliyun),
  };
};
