import { eventKinds } from '@perennial/domain/platform/notice/rules';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { expect, test } from 'vitest';
import { staffNoticeText, timeLeft } from './staff-notice.ts';

const { record, event } = aTicket();
const view = {
  ticket: record,
  customerName: '康泰',
  nameOf: () => undefined,
  locale: 'zh-CN',
  link: 'https://desk.example/t',
  now: 0,
};

test('every event names the level and the customer, ends with the link, and does not address the customer', () => {
  for (const kind of eventKinds) {
    const { subject, text } = staffNoticeText([{ ...event, kind }], view, 'staff');
    expect(subject).toContain(`[${record.level}] [${record.no}]`);
    expect(text).toMatch(/客户：康泰.*desk.example\/t\n$/s);
    expect(text).not.toMatch(/您的|我们将|请确认解决方案/);
  }
});

test('a guess is not stated as a fact, and a robot gets no description', () => {
  const ticket = { ...record, description: '过账转圈', sources: { site: 'unknown', module: 'inferred' } };
  const textFor = (reader) => staffNoticeText([event], { ...view, ticket }, reader).text;
  expect(textFor('staff')).toMatch(/站点：待确认\n模块：.*（推测）.*过账转圈/s);
  expect(textFor('robot')).not.toContain('过账转圈');
});

test.each([
  ['T-1007', '最近变更：T-1007 升级（'],
  ['c-1004', '最近变更：升级（'],
])('the last change %s is named by a number, but not by an id', (no, line) => {
  const ticket = { ...record, context: { ...record.context, lastChange: { no, what: '升级', at: 0 } } };
  expect(staffNoticeText([event], { ...view, ticket }, 'staff').text).toContain(line);
});

test('the time left shows overdue targets and the next one, but none that has stopped', () => {
  const clock = (minutes, state, more = {}) => ({
    name: 'response',
    kind: 'sla',
    dueAt: minutes * 60_000,
    state,
    ...more,
  });
  const left = (...clocks) => timeLeft({ ...record, clocks }, 0, 'en').split('\n');
  expect(
    left(
      clock(-9, 'breached', { stoppedAt: 0 }),
      clock(-5, 'breached'),
      clock(50, 'running'),
      clock(30, 'running'),
    ),
  ).toEqual([expect.stringContaining('overdue by 5 min'), expect.stringContaining('30 min left')]);
  expect(left(clock(0, 'paused', { dueAt: null }))).toEqual(['The SLA clocks are paused.']);
});
