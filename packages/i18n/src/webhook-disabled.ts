import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export const webhookDisabledText = (id: string, locale: Locale): NoticeText => {
  const commands = `perennial webhook enable ${id} --reason "..."\nperennial delivery replay --webhook ${id} --reason "..."\n`;
  return locale === 'en'
    ? {
        subject: `Webhook ${id} was disabled`,
        text: `Webhook ${id} was disabled because its endpoint answered 410 Gone. It receives no further events.\n\nTo enable it and resend the failed deliveries, use the console (Administration) or:\n${commands}`,
      }
    : {
        subject: `Webhook ${id} 已停用`,
        text: `Webhook ${id} 的接收端返回 410 Gone，系统已将其停用，后续事件不再推送。\n\n如需重新启用并补发失败的通知，请在控制台“系统管理”中操作，或执行：\n${commands}`,
      };
};
