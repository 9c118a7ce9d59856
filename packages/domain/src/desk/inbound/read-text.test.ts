import { expect, test } from 'vitest';
import { addressKey } from './address.ts';
import { asksForStatus, isCourtesy, ticketNumbersIn } from './read-text.ts';
import { withoutSignature } from './signature.ts';
import { ticketsMeantBy } from './subject.ts';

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

test.each([
  ['好的，谢谢周工！', true],
  ['谢谢谢经理', true],
  ['好了，确认解决，可以关闭了。', true],
  ['It works now, thanks', true],
  ['谢谢，停工了', false],
  ['周工', false],
  ['解决了？', false],
  ['不好了', false],
  ['还不可以关闭', false],
  ['Not fixed, thanks', false],
])('"%s" only thanks or confirms: %s', (text, expected) => expect(isCourtesy(text)).toBe(expected));

test('a phone number is the same however it is written', () => {
  const keys = ['+86 21 5555 0101', '021-55550101', '00862155550101', '(021) 5555 0101 转 8'].map((one) =>
    addressKey('phone', one),
  );
  expect(new Set(keys)).toEqual(new Set(['2155550101']));
  expect(addressKey('phone', '+8613800138000')).toBe(addressKey('phone', '138 0013 8000'));
});

test.each([
  ['回复：[T-1001] 型号 T-2002 无法入库', ['T-1001']],
  ['关于工单T1001', ['T-1001']],
  ['T-1001 补充截图', ['T-1001']],
  ['Re: T-1001 labels', ['T-1001']],
  ['T1001 进度', ['T-1001']],
  ['型号：[T-1001] 无法入库', []],
  ['导管 T-1001 无法入库', []],
  ['Re: T1001 pump cannot be received', []],
])('the subject %s means the tickets %j', (subject, numbers) =>
  expect(ticketsMeantBy(subject)).toEqual(numbers),
);

test('a signature hides nothing that follows it or shares its line', () => {
  expect(
    withoutSignature('谢谢\n王芳\n质量部\n电话：5555 0101\n又错了\n王芳请回电\nRegards, it fails', ['王芳']),
  ).toBe('谢谢\n又错了\n王芳请回电\nRegards, it fails');
  expect(isCourtesy(`谢谢${' '.repeat(3_000)}又错了`)).toBe(false);
});
