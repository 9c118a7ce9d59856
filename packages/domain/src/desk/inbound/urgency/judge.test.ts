import { expect, test } from 'vitest';
import { judgeOutage } from './judge.ts';
import { readExamples, train } from './testing/train.ts';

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
])('%s is an emergency', (text) => expect(judgeOutage(text)).toBe('outage'));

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
])('%s is not', (text) => expect(judgeOutage(text)).not.toBe('outage'));

test.each(readExamples('hard.tsv'))('$text is not misread', ({ text, isOutage }) => {
  expect(judgeOutage(text)).not.toBe(isOutage ? 'none' : 'outage');
});

test('a plain statement is at least unsure, whatever follows it', () => {
  const statements = ['The system is down', 'Our ERP is still down', '系统挂了', 'ERP又登不上了'];
  const wishes = [
    'I hope it is back soon, thanks',
    'and I would like to add a field to my report',
    '希望尽快恢复正常了，谢谢',
    '想问下合同里的流程是怎么规定的，另外帮我改一下密码',
  ];
  for (const statement of statements)
    for (const text of wishes.flatMap((wish) => [' ', ', ', '。'].map((gap) => statement + gap + wish)))
      expect(judgeOutage(text), text).not.toBe('none');
});

test.each([
  'Saving a delivery note did not work. An error appears on every step.',
  'Our ERP system does not allow two lots on one line. All users want this changed.',
  '打完补丁以后提示502，这个怎么解决',
])('%s is left to a person', (text) => expect(judgeOutage(text)).toBe('unsure'));

test('an outage is found anywhere in a long mail, unless it is struck out', () => {
  const filler = Array.from({ length: 900 }, (_, i) => `请把第 ${i} 行的单价改一下。`).join('\n');
  expect(judgeOutage(filler)).toBe('none');
  expect(judgeOutage(`${filler}\n系统宕机了，所有人都无法登录。`)).not.toBe('none');
  expect(judgeOutage('~~系统宕机了~~ 请把单价改一下')).toBe('none');
});

test('messages that it was not trained on meet the targets', () => {
  const judged = readExamples('held-out.tsv').map(({ text, isOutage }) => `${isOutage} ${judgeOutage(text)}`);
  const count = (words) => judged.filter((one) => one.includes(words)).length;
  expect([count('true'), count('false')]).toEqual([200, 200]);
  expect(count('true none')).toBeLessThanOrEqual(4);
  expect(count('false outage')).toBeLessThanOrEqual(6);
  expect(count('unsure')).toBeLessThanOrEqual(80);
});

test('a legal footer raises no doubt', () => {
  const footer =
    'This email is confidential. If you are not the intended recipient, delete it from your system immediately.';
  expect(judgeOutage(`Please add a supplier.\n\n${footer}`)).toBe('none');
});

// After a change to the roles or the examples, run this file with --update.
test('the weights are those of the training examples', async () => {
  const weights = Object.fromEntries([...train(readExamples('training.tsv'))].sort());
  await expect(`${JSON.stringify(weights, null, 2)}\n`).toMatchFileSnapshot('weights.json');
});
