/** The texts of emails and other notifications, together with the shared labels. */

import { account as accountEn } from './en/mail/account.ts';
import { approval as approvalEn } from './en/mail/approval.ts';
import { change as changeEn } from './en/mail/change.ts';
import { email as emailEn } from './en/mail/email.ts';
import { inbound as inboundEn } from './en/mail/inbound.ts';
import { paging as pagingEn } from './en/mail/paging.ts';
import { report as reportEn } from './en/mail/report.ts';
import { rota as rotaEn } from './en/mail/rota.ts';
import { run as runEn } from './en/mail/run.ts';
import { system as systemEn } from './en/mail/system.ts';
import { ticket as ticketEn } from './en/mail/ticket.ts';
import { labels } from './labels.ts';
import { defineMessages } from './translate.ts';
import { account as accountZh } from './zh-CN/mail/account.ts';
import { approval as approvalZh } from './zh-CN/mail/approval.ts';
import { change as changeZh } from './zh-CN/mail/change.ts';
import { email as emailZh } from './zh-CN/mail/email.ts';
import { inbound as inboundZh } from './zh-CN/mail/inbound.ts';
import { paging as pagingZh } from './zh-CN/mail/paging.ts';
import { report as reportZh } from './zh-CN/mail/report.ts';
import { rota as rotaZh } from './zh-CN/mail/rota.ts';
import { run as runZh } from './zh-CN/mail/run.ts';
import { system as systemZh } from './zh-CN/mail/system.ts';
import { ticket as ticketZh } from './zh-CN/mail/ticket.ts';

export const mailMessages = defineMessages(
  {
    ...labels.en,
    ...accountEn,
    ...approvalEn,
    ...changeEn,
    ...emailEn,
    ...inboundEn,
    ...pagingEn,
    ...reportEn,
    ...rotaEn,
    ...runEn,
    ...systemEn,
    ...ticketEn,
  },
  {
    ...labels['zh-CN'],
    ...accountZh,
    ...approvalZh,
    ...changeZh,
    ...emailZh,
    ...inboundZh,
    ...pagingZh,
    ...reportZh,
    ...rotaZh,
    ...runZh,
    ...systemZh,
    ...ticketZh,
  },
);
