import { expect, test } from 'vitest';
import { receiptTime } from './received.ts';

const posted = Date.parse('2026-03-10T12:00:00Z');
const by = (server, date = 'Mon, 9 Mar 2026 14:00:00 +0800 (CST)', from = 'a.example') =>
  `from ${from} (a.example [192.0.2.1])\tby ${server} (Postfix) with ESMTPS id 4F; ${date}`;

test.each([
  ['a trusted server', [by('MX.vendor.example')], 30],
  [
    'a forged header below it',
    [by('mx.vendor.example'), by('mx.vendor.example', '5 Mar 2026 12:00 GMT')],
    30,
  ],
  ['a forged header below another server', [by('other.example'), by('mx.vendor.example')], 0],
  ['the trusted name in the greeting', [by('other.example', undefined, 'x by mx.vendor.example')], 0],
  ['a longer name', [by('mx.vendor.example.org')], 0],
  ['no header', [], 0],
  ['no zone', [by('mx.vendor.example', '9 Mar 2026 14:00:00')], 0],
  ['no such date', [by('mx.vendor.example', '99 Mar 2026 14:00:00 +0000')], 0],
  ['the future', [by('mx.vendor.example', '11 Mar 2026 14:00:00 +0000')], 0],
  ['over seven days', [by('mx.vendor.example', '1 Jan 2026 14:00:00 +0000')], 168],
])('%s', (_, received, hoursAgo) => {
  const headers = new Map([
    ['received', received],
    ['date', ['4 Mar 2026 12:00:00 +0000']],
  ]);
  expect(receiptTime(headers, ['mx.vendor.example'], posted)).toBe(posted - hoursAgo * 3_600_000);
});
