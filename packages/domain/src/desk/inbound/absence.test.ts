import { expect, test } from 'vitest';
import { mayBeAutomatic } from './absence.ts';

test.each([
  '您好，我于1月2日至8日休假，急事请联系李伟。',
  '休年假中，节后处理',
  '本人出差在外',
  '培训期间无法及时回复',
  '您好，您的邮件我已收到，我会尽快回复。',
  '来信已收到，谢谢',
  'I am on parental leave until March.',
  'I’m away until Monday.',
  'Thank you for your email. I will get back to you as soon as possible.',
])('may be automatic: %s', (text) => expect(mayBeAutomatic(text)).toBe(true));

test.each([
  '收到',
  '已收到，正在重启财务服务，20分钟内恢复',
  '邮件已收到，正在重启财务服务',
  '我已修复请假单和出差报销',
  '我查到一笔额外出库',
  '审批人休假了，已改由张三审批',
  '已重启，如有紧急情况请联系我',
  'Thanks for your email. The service is running again.',
  'The server ran out of memory; it will be back in ten minutes.',
])('is an answer: %s', (text) => expect(mayBeAutomatic(text)).toBe(false));
