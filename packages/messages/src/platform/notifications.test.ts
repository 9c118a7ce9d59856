import { expect, test } from 'vitest';
import { deliveryEventName, recipientKindName } from './notifications.ts';

test.each(['reminder', 'digest', 'surveyReminder', 'opened'])('the event %s has a Chinese name', (event) => {
  expect(deliveryEventName('zh-CN', event)).toMatch(/^\p{sc=Han}+$/u);
});

test('a recipient who is not in the register is named by their part', () => {
  expect(['contact-0', 'cc-12', 'li-wei', 'page'].map((id) => recipientKindName('zh-CN', id))).toEqual([
    '客户联系人',
    '抄送',
    undefined,
    undefined,
  ]);
  expect(recipientKindName('en', 'requester')).toBe('Requester');
});
