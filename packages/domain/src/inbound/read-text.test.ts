import { expect, test } from 'vitest';
import { addressKey } from './address.ts';
import { asksForStatus, isCourtesy, isEmergency, ticketNumbersIn } from './read-text.ts';

test.each([
  'The system is down',
  "ERP's down!!",
  'Hi, our server has been completely down since 3 am',
  'Nobody can log in',
  'production line has stopped, the ERP is not responding',
  '系统挂了',
  '紧急：ＥＲＰ 全部都登不上',
  '服务器宕机，请尽快处理',
  '全公司都无法登录',
  '昨天升级过，现在系统打不开',
])('%s is an emergency', (text) => expect(isEmergency(text)).toBe(true));

test.each([
  'The drop-down is empty',
  'The download is slow',
  'The system is not down, only slow',
  'What do I do if the system is down?',
  'The server was down yesterday',
  'The system was down but is back up',
  'The printer is down',
  '系统很慢',
  '如果系统宕机怎么办',
  '请提供上个月的宕机报告',
  '刚才系统挂了，现在已恢复',
  '我的账号登不上',
  '系统打不开附件',
])('%s is not', (text) => expect(isEmergency(text)).toBe(false));

test.each([
  'status',
  'Status T-1001',
  "What's the status of my tickets?",
  'Any news on T-1001?',
  '查询',
  '请问 T-1001 进度如何？',
  '我的工单',
  '处理得怎么样了',
])('%s asks for status', (text) => expect(asksForStatus(text)).toBe(true));

test.each(['Order status is wrong', 'T-1001', 'update', '库存查询报错', '订单状态不对', ''])(
  '"%s" does not',
  (text) => expect(asksForStatus(text)).toBe(false),
);

test('ticket numbers are found, and lot numbers are not taken for them', () => {
  expect(ticketNumbersIn('回复：[T-1001] ｔ－１００２、t1003号 T-1001')).toEqual([
    'T-1001',
    'T-1002',
    'T-1003',
  ]);
  expect(ticketNumbersIn('LOT-2026 T-2026-01 CT-1001 T-12')).toEqual([]);
});

test('only pure thanks count as courtesy', () => {
  expect(['好的，谢谢！', 'Thanks a lot', 'Thanks, but it fails again', ''].map(isCourtesy)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test('a phone number is the same however it is written', () => {
  const keys = ['+86 21 5555 0101', '021-55550101', '00862155550101', '(021) 5555 0101 转 8'].map((one) =>
    addressKey('phone', one),
  );
  expect(new Set(keys)).toEqual(new Set(['2155550101']));
  expect(addressKey('phone', '+8613800138000')).toBe(addressKey('phone', '138 0013 8000'));
});
