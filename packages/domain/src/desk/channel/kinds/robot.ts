import { z } from 'zod';
import { text } from '../../../input/text.ts';
import { levels } from '../../ticket/rules.ts';
import { credential, defineKind } from '../kind.ts';
import { baseUrl } from './provider.ts';

const settings = (apiUrl: string) => ({
  /** The lowest priority that the robot reports. */
  level: z.enum(levels).default('P1'),
  /** Only the tickets of this group. */
  group: text(64).optional(),
  locale: z.enum(['zh-CN', 'en']).default('zh-CN'),
  apiUrl: baseUrl(apiUrl),
});

/** The robot's key, or its whole webhook URL. */
const key = credential;

/** `secret` is needed if the robot verifies signatures. */
const signed = { key, secret: credential.optional() };

export const wecomRobotKind = defineKind('wecom-robot', settings('https://qyapi.weixin.qq.com'), { key });
export const dingtalkRobotKind = defineKind('dingtalk-robot', settings('https://oapi.dingtalk.com'), signed);
export const feishuRobotKind = defineKind('feishu-robot', settings('https://open.feishu.cn'), signed);
