import { expect, test } from 'vitest';
import { answers } from '../model.ts';

test.each([
  ['sat 22:00-04:00', 'sat', '22:00', '04:00'],
  ['Friday, Sat 1:00 - 5:30', 'fri sat', '01:00', '05:30'],
  ['sat-mon 22:00-24:00', 'sat sun mon', '22:00', '24:00'],
  ['每周六、星期天22：00～04：00', 'sat sun', '22:00', '04:00'],
  ['周一至周三，周二 0:00到6:00', 'mon tue wed', '00:00', '06:00'],
  ['每天 00:00-24:00', 'mon tue wed thu fri sat sun', '00:00', '24:00'],
])('"%s" is a window', (text, days, from, to) => {
  expect(answers.window.parse(text)).toEqual({ days: days.split(' '), from, to });
});

test.each([
  '22:00-04:00',
  'sat',
  's 22:00-04:00',
  'sat 25:00-04:00',
  'sat 22-4',
  '周八 22:00-04:00',
  'sat 10:00-11:00 pm',
])('"%s" is refused', (text) => expect(answers.window.safeParse(text).success).toBe(false));
