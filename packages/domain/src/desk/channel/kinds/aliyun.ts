/** Aliyun sends only approved templates. Each has the one variable `ticket`. */

import { text } from '../../../input/text.ts';
import { credential, defineKind } from '../kind.ts';
import { ackWaitSeconds, baseUrl } from './provider.ts';

const credentials = { accessKeyId: credential, accessKeySecret: credential };

/** Where the test button sends its page. Default: the user who presses it. */
const testPhone = text(40).optional();

export const aliyunSmsKind = defineKind(
  'aliyun-sms',
  {
    signName: text(40),
    pageTemplate: text(40),
    /** Without it, only pages are sent by SMS. */
    noticeTemplate: text(40).optional(),
    ackWaitSeconds: ackWaitSeconds(120),
    testPhone,
    apiUrl: baseUrl('https://dysmsapi.aliyuncs.com'),
  },
  credentials,
);

export const aliyunVoiceKind = defineKind(
  'aliyun-voice',
  {
    pageTemplate: text(40),
    /** A number bought from Aliyun. Absent: its public pool. */
    callerNumber: text(20).optional(),
    ackWaitSeconds: ackWaitSeconds(180),
    testPhone,
    apiUrl: baseUrl('https://dyvmsapi.aliyuncs.com'),
  },
  credentials,
);
