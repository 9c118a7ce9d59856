/** Aliyun sends only approved templates. Each has the one variable `ticket`. */
import { credential, defineKind } from '../kind.ts';
import { ackWaitSeconds, baseUrl, word } from './provider.ts';

const credentials = { accessKeyId: credential, accessKeySecret: credential };

/** Where the test button sends its page. Default: the user who presses it. */
const testPhone = word(40).optional();

export const aliyunSmsKind = defineKind(
  'aliyun-sms',
  {
    signName: word(40),
    pageTemplate: word(40),
    /** Without it, only pages are sent by SMS. */
    noticeTemplate: word(40).optional(),
    ackWaitSeconds: ackWaitSeconds(120),
    testPhone,
    apiUrl: baseUrl('https://dysmsapi.aliyuncs.com'),
  },
  credentials,
);

export const aliyunVoiceKind = defineKind(
  'aliyun-voice',
  {
    pageTemplate: word(40),
    /** A number bought from Aliyun. Absent: its public pool. */
    callerNumber: word(20).optional(),
    ackWaitSeconds: ackWaitSeconds(180),
    testPhone,
    apiUrl: baseUrl('https://dyvmsapi.aliyuncs.com'),
  },
  credentials,
);
