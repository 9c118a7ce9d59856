/** What the test button does for each kind of channel. */

import { randomUUID } from 'node:crypto';
import { robotSender } from '@perennial/channels/robot/send';
import type { ChannelKind, OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { RobotKind } from '@perennial/domain/platform/notice/channel';
import type { Scope } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { IntakeDeps } from '../../../api-deps.ts';
import { requireOwnKey } from '../../chat/api/index.ts';
import { checkMailbox, checkRoundTrip } from '../../email/api/index.ts';
import { checkAliyun } from '../../paging/api/index.ts';
import { checkWecomApp, checkWecomKf } from '../../wecom/api/index.ts';

/** Tries the channel's settings against its provider. @throws Error whose message says what to correct. */
export type ChannelCheck<K extends ChannelKind> = (
  channel: OpenChannel<K>,
  deps: IntakeDeps,
  scope: Scope,
) => Promise<void>;

const checkRobot = (
  robot: OpenChannel<RobotKind>,
  { store, webhookAllow = [], now }: IntakeDeps,
): Promise<void> => {
  const t = mailMessages(robot.settings.locale);
  const message = { key: randomUUID(), subject: t('wecom.test.subject'), text: t('wecom.test.text') };
  return robotSender(store, webhookAllow, now)(robot, message);
};

/** A kind without a check only receives requests, so nothing but a request can show that it works. */
export const checks: { [K in ChannelKind]?: ChannelCheck<K> } = {
  widget: requireOwnKey,
  'wecom-app': checkWecomApp,
  'wecom-kf': checkWecomKf,
  'wecom-robot': checkRobot,
  'dingtalk-robot': checkRobot,
  'feishu-robot': checkRobot,
  'aliyun-sms': checkAliyun,
  'aliyun-voice': checkAliyun,
  imap: checkMailbox,
  'email-gateway': checkRoundTrip,
};
