import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { type EventKind, eventKinds } from '@perennial/domain/platform/notice/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatInstant } from '@perennial/messages/format/time';
import { locales } from '@perennial/messages/translate';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { describe, expect, test } from 'vitest';
import { eventText } from './notice.ts';
import { ticketLetter } from './ticket-letter.ts';

const names: Record<string, string> = { 'li-wei': '李伟', 'inventory': '库存', 'core': '平台组' };
const nameOf = (_: string, id: string): string | undefined => names[id];
const { record, event } = aTicket({ openedAt: Date.parse('2026-01-05T09:00:00+08:00') });

const letterOf = (one, ticket, locale, link, nameOf) => ticketLetter([one], { ticket, locale, link, nameOf });

describe.each(locales)('%s', (locale) => {
  test.each(eventKinds)('%s has words, and no hole in them', (kind) => {
    const data = {
      clock: 'response',
      dueAt: record.openedAt,
      overrunMs: 61_000,
      pct: 80,
      text: 'half done',
      on: 'customer',
      to: 'chen-jie',
    };
    const { subject, text } = letterOf(
      { ...event, kind, data, reason: 'because' },
      record,
      locale,
      'http://localhost/t',
      nameOf,
    );
    expect(subject).toBe('[T-1001] picking list empty');
    expect(text.length).toBeGreaterThan(20);
    expect(text).not.toMatch(/undefined|null|NaN|\[object|\{|\}/);
  });

  test.each(eventKinds)('%s is whole sentences without its optional values', (kind) => {
    const { group: _, ...unassigned } = record;
    const data = {
      ...(kind === 'opened' ? {} : { clock: 'response' }),
      pct: 80,
      ...(kind === 'delivery-settled' && { recipient: 'qa@acme.example' }),
    };
    const text = eventText({ ...event, kind, data }, unassigned, locale, nameOf);
    expect(text).toMatch(/[.。]$/);
    expect(text).not.toMatch(/[:：,，(（]\s*([.。,，)）]|$)| [.,。，]| {2}|暂无|nobody yet/m);
  });

  test('a hold for a third party, an assignment to a group and failed checks', () => {
    const about = { ...record, assignee: 'li-wei' };
    const said = (kind: EventKind, data: TicketEvent['data']): string =>
      eventText({ ...event, kind, data }, about, locale, nameOf);
    expect([
      said('held', { on: 'vendor' }),
      said('assigned', { group: 'core' }),
      said('check-failed', { failed: [{ kind: 'data', check: null, note: null }] }),
    ]).toEqual(
      locale === 'en'
        ? [
            'The ticket is on hold, waiting for a third-party supplier.',
            'Transferred to 平台组; no assignee yet.',
            'The fix failed verification.\n- Data consistency: Failed',
          ]
        : [
            '工单已挂起，等待第三方供应商回复。',
            '已转至平台组，待分配处理人。',
            '修复未通过验证。\n- 数据一致性：未通过',
          ],
    );
  });

  test.each(['approval-requested', 'approved', 'rejected'] as const)(
    '%s by signatures names the approval, and nobody as the one who decided',
    (kind) => {
      const actor = { id: 'perennial', kind: 'system', role: 'system' } as const;
      const data = { approval: 'T-1001.fix.1' };
      const { text } = letterOf({ ...event, kind, actor, data }, record, locale, '', nameOf);
      expect(text).toContain('T-1001.fix.1');
      expect(text).not.toContain('perennial');
    },
  );

  test('an automatic update comes from the system, not from its id', () => {
    const actor = { id: 'perennial', kind: 'system', role: 'system' } as const;
    const text = eventText({ kind: 'update-posted', actor, data: {} }, record, locale, nameOf, true);
    expect(text).toContain(locale === 'en' ? 'The system ' : '系统 更新了进展');
  });

  test('people, groups and modules are named, not numbered', () => {
    const about = { ...record, module: 'inventory', group: 'core' };
    const actor = { id: 'li-wei', kind: 'person', role: 'agent' } as const;
    const nextSteps = [{ what: 'compare', owner: 'li-wei', by: record.openedAt }];
    const told = (kind): string =>
      letterOf({ ...event, kind, actor, data: { nextSteps } }, about, locale, '', nameOf).text;
    expect(told('responded').match(/李伟/g)).toHaveLength(2);
    expect(told('triaged')).toContain('平台组');
    expect(told('opened')).toContain('库存');
    expect(told('responded')).not.toMatch(/li-wei|inventory/);
  });

  test('the class of a fault is said in the language of its reader', () => {
    const { text } = letterOf(
      { ...event, kind: 'triaged', data: { class: 'data' } },
      record,
      locale,
      '',
      nameOf,
    );
    expect(text).toContain(locale === 'en' ? 'as Data' : '数据');
  });

  test('the acknowledgement promises the first deadline in a whole sentence', () => {
    const data = { clock: 'response', dueAt: Date.parse('2026-12-26T04:18:47+08:00') };
    const textIn = (timeZone: string): string =>
      eventText(
        { ...event, kind: 'opened', data },
        { ...record, context: { ...record.context, timeZone } },
        locale,
        nameOf,
      );
    expect(textIn('Asia/Shanghai')).toContain(
      locale === 'en'
        ? 'We will respond by 2026-12-26 04:18:47 (UTC+08:00).'
        : '我们将在 12月26日 04:18 前首次响应。',
    );
    expect(textIn('Europe/Berlin')).toMatch(/25日? 21:18(:47)? \(UTC\+01:00\)/);
  });

  test('a ticket that is entered late promises no time that has passed', () => {
    const dueAt = Date.parse('2026-12-30T21:00:00+08:00');
    const textAt = (enteredAt: number): string =>
      letterOf({ ...event, data: { clock: 'response', dueAt, enteredAt } }, record, locale, '', nameOf).text;
    expect(textAt(dueAt - 60_000)).toContain('21:00');
    expect(textAt(dueAt)).not.toContain('21:00');
    expect(textAt(dueAt)).toMatch(/尽快|as soon as possible/);
  });

  test('a breach says when it was due and by how much it is over', () => {
    const data = { clock: 'response', dueAt: Date.parse('2026-01-05T10:00:00+08:00'), overrunMs: 61_000 };
    const breach = { ...event, kind: 'clock-breached', data };
    expect(letterOf(breach, record, locale, '', nameOf).text).toMatch(/^(很抱歉|We are sorry).*10:00/);
    const text = eventText(breach, record, locale, nameOf);
    expect(text).toContain('2026-01-05 10:00:00 (UTC+08:00)');
    expect(text).toContain(formatDuration(61_000, locale));
  });
});

test('durations and instants are written out', () => {
  expect(formatDuration(90_061_000, 'en')).toBe('1 d 1 h 1 min');
  expect(formatDuration(90_061_000, 'zh-CN')).toBe('1 天 1 小时 1 分钟');
  expect(formatDuration(0, 'en')).toBe('0 s');
  expect(formatInstant(0, 'Europe/Berlin')).toBe('1970-01-01 01:00:00 (UTC+01:00)');
});

test('the cause of a failed delivery is in the reader’s language, unless it is another server’s', () => {
  const said = (data, locale) =>
    eventText({ ...event, kind: 'delivery-failed', data }, record, locale, nameOf);
  const data = { recipient: 'a@acme.example', error: 'No access', errorCode: 'sender.noAccess' };
  expect(said(data, 'zh-CN')).toContain('a@acme.example: 收件人已无权查看');
  expect(said(data, 'en')).toContain('No access');
  expect(said({ error: '550 no such user' }, 'zh-CN')).toContain('550 no such user');
});
