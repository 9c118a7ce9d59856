import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DomainError } from '../../errors.ts';
import { isoIn } from '../calendar/iso.ts';
import { aSpec, officeWeek } from '../calendar/testing/specs.ts';
import { acknowledgeBy, earliestStart, noticeTermsOf, requireNotice, usualNotice } from './periods.ts';
import { noticeKinds } from './rules.ts';

const iso = isoIn('Asia/Shanghai');
const at = (local: string) => Date.parse(`${local}+08:00`);
const shown = (instant: number) => iso(instant).slice(0, 16);

test('ten working days before a feature, and 24 hours before an emergency, also over a weekend', () => {
  const sentAt = at('2026-01-09T10:00:00');
  expect(shown(earliestStart(usualNotice, { kind: 'feature', sentAt }))).toBe('2026-01-23T10:00');
  expect(shown(earliestStart(usualNotice, { kind: 'emergency', sentAt }))).toBe('2026-01-10T10:00');
});

test('a notice given at the weekend leaves the customer all ten working days', () => {
  for (const sent of ['2026-02-21T00:00:00', '2026-02-22T08:00:00'])
    expect(shown(earliestStart(usualNotice, { kind: 'feature', sentAt: at(sent) }))).toBe('2026-03-07T00:00');
});

test('holidays of the contract’s calendar do not count', () => {
  const office = aSpec({
    week: officeWeek(['09:00', '18:00']),
    holidays: ['16', '17', '18', '19', '20', '23'].map((day) => ({ date: `2026-02-${day}` })),
  });
  const terms = { ...usualNotice, hours: { kind: 'calendar', id: 'cn-office', version: 1 } as const };
  const start = earliestStart(terms, { kind: 'security', sentAt: at('2026-02-13T10:00:00') }, () => office);
  expect(shown(start)).toBe('2026-02-26T10:00');
});

test('a plan may promise more notice than the contract, never less', () => {
  const sentAt = at('2026-01-05T10:00:00');
  const day = 86_400_000;
  const start = (leastMs: number) => earliestStart(usualNotice, { kind: 'emergency', sentAt, leastMs });
  expect(start(3 * day)).toBe(sentAt + 3 * day);
  expect(start(1)).toBe(sentAt + day);
});

test('silence is over at the end of the third working day', () => {
  expect(shown(acknowledgeBy(usualNotice, at('2026-01-08T10:00:00')))).toBe('2026-01-13T18:00');
});

test('a contract changes the notice of the kinds it names, and of no other', () => {
  const sentAt = at('2026-01-09T10:00:00');
  const terms = noticeTermsOf({
    changeNotice: { feature: { ms: 3_600_000 }, acknowledgeWithin: { ms: 60_000 } },
  });
  expect(shown(earliestStart(terms, { kind: 'feature', sentAt }))).toBe('2026-01-09T11:00');
  expect(acknowledgeBy(terms, sentAt)).toBe(sentAt + 60_000);
  for (const kind of ['security', 'emergency'] as const)
    expect(earliestStart(terms, { kind, sentAt })).toBe(earliestStart(usualNotice, { kind, sentAt }));
});

const told = (until: string) => ({ no: 'N-1', customer: 'acme', earliestStart: at(until) });
const refused = (notices: Parameters<typeof requireNotice>[1], startAt: string): string | undefined => {
  try {
    requireNotice({ no: 'C-1', customer: 'acme' }, notices, at(startAt), iso);
    return undefined;
  } catch (e) {
    if (!(e instanceof DomainError)) throw e;
    return `${e.details.errors?.[0]?.code} ${e.message}`;
  }
};

test('a start before the end of the period is refused with the earliest date', () => {
  const notices = [told('2026-01-23T10:00:00')];
  expect(refused(notices, '2026-01-23T09:59:59')).toMatch(
    /tooEarly The notice period of acme ends at 2026-01-23T10:00:00\.000\+08:00\./,
  );
  expect(refused(notices, '2026-01-23T10:00:00')).toBeUndefined();
  expect(refused([], '2026-01-23T10:00:00')).toMatch(
    /Announce the change first: POST \/v1\/changes\/C-1\/announce/,
  );
});

test('a later notice of the same change begins the period anew', () => {
  const notices = [told('2026-01-20T00:00:00'), told('2026-01-10T00:00:00')];
  expect(refused(notices, '2026-01-15T00:00:00')).toMatch(/^tooEarly/);
});

test('a later notice never allows an earlier start', async () => {
  const instant = fc.integer({ min: at('2026-01-01T00:00:00'), max: at('2026-12-01T00:00:00') });
  // Only notices that lie close together can overtake each other.
  const minutesLater = fc.nat(4 * 24 * 60);
  await fc.assert(
    fc.property(instant, minutesLater, fc.constantFrom(...noticeKinds), (first, minutes, kind) => {
      const second = first + minutes * 60_000;
      const start = (sentAt: number) => earliestStart(usualNotice, { kind, sentAt });
      expect(start(first)).toBeGreaterThan(first);
      expect(start(second)).toBeGreaterThanOrEqual(start(first));
    }),
    { numRuns: 2_000 },
  );
});
