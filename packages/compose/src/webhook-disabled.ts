import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export const webhookDisabledText = (id: string, locale: Locale): NoticeText => {
  const commands = `perennial webhook enable ${id} --reason "..."\nperennial delivery replay --webhook ${id} --reason "..."\n`;
  const t = mailMessages(locale);
  return { subject: t('webhookDisabled.subject', { id }), text: t('webhookDisabled.text', { id, commands }) };
};
