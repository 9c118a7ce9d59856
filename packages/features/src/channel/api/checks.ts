/** What the test button does for each kind of channel. */

import type { ChannelKind, OpenChannel } from '@perennial/domain/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../api-deps.ts';
import { requireOwnKey } from '../../chat/api/index.ts';
import { checkMailbox, checkRoundTrip } from '../../email/api/index.ts';
import { checkAliyun } from '../../paging/api/index.ts';
import { checkWecomApp, checkWecomKf, checkWecomRobot } from '../../wecom/api/index.ts';

/** Tries the channel's settings against its provider. @throws Error whose message says what to correct. */
export type ChannelCheck<K extends ChannelKind> = (
  channel: OpenChannel<K>,
  deps: IntakeDeps,
  scope: Scope,
) => Promise<void>;

/** A kind without a check only receives requests, so nothing but a request can show that it works. */
export const checks: { [K in ChannelKind]?: ChannelCheck<K> } = {
  widget: requireOwnKey,
  'wecom-app': checkWecomApp,
  'wecom-kf': checkWecomKf,
  'wecom-robot': checkWecomRobot,
  'aliyun-sms': checkAliyun,
  'aliyun-voice': checkAliyun,
  imap: checkMailbox,
  'email-gateway': checkRoundTrip,
};
