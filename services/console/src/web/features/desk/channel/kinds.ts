import type { Channel, KindView } from './kind.ts';
import { useAliyunKinds } from './kinds/aliyun.ts';
import { useEmailGatewayKind, useImapKind } from './kinds/email.tsx';
import { usePhoneKind } from './kinds/phone.tsx';
import { useRobotKinds } from './kinds/robot.ts';
import { useWecomKinds } from './kinds/wecom.tsx';
import { useWidgetKind } from './kinds/widget.tsx';

/** Every kind of channel, in the order of the menu. */
export const useKinds = (): Partial<Record<Channel['kind'], KindView>> => ({
  'imap': useImapKind(),
  'email-gateway': useEmailGatewayKind(),
  ...useWecomKinds(),
  ...useRobotKinds(),
  cti: usePhoneKind(),
  ...useAliyunKinds(),
  widget: useWidgetKind(),
});
