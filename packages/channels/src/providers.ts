import { aliyunApi } from './aliyun/api.ts';
import { smsChannel, voiceChannel } from './aliyun/send.ts';
import { guardedFetch } from './guarded-fetch.ts';
import type { ProviderStore } from './provider.ts';
import { wecomApi } from './wecom/api.ts';
import { wecomAppChannel } from './wecom/app.ts';
import { wecomKfChannel } from './wecom/kf.ts';
import { wecomRobotChannel } from './wecom/robot.ts';

/** The channels that each vendor sets up with its own accounts. `allow` is as for webhooks. */
export const providerChannels = (
  store: ProviderStore,
  allow: readonly string[] = [],
  now: () => number = Date.now,
) => {
  const wecom = wecomApi(allow, now);
  const aliyun = aliyunApi(guardedFetch({ allow }), now);
  return {
    'wecom': wecomAppChannel(store, wecom),
    'wecom-kf': wecomKfChannel(store, wecom),
    'wecom-robot': wecomRobotChannel(store, wecom),
    'sms': smsChannel(store, aliyun),
    'voice': voiceChannel(store, aliyun),
  };
};
