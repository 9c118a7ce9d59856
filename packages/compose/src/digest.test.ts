import { locales } from '@perennial/messages/translate';
import { awkwardTexts } from '@perennial/testkit/awkward-text';
import { expect, test } from 'vitest';
import { type DigestFacts, digestText } from './digest.ts';

const now = Date.parse('2026-01-05T08:00:00+08:00');
const hour = 3_600_000;
const checkpoint = {
  origin: 'perennial/north',
  size: 41,
  root: 'BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwc=',
  signature: '— perennial/north c2lnbmF0dXJl',
  short: 'perennial/north 41 BwcHBwcHBwcH',
  line: 'cGVyZW5uaWFsL25vcnRoCg==',
};
const facts = (over: Partial<DigestFacts> = {}): DigestFacts => ({
  day: '2026-01-05',
  timeZone: 'Asia/Shanghai',
  now,
  tickets: [
    { no: 'T-1', title: 'Late\nand <b>bold</b>', level: 'P1', dueAt: now - 2 * hour },
    { no: 'T-2', title: 'Soon', level: 'P2', dueAt: now + hour },
    { no: 'T-3', title: 'Waits', level: 'P3', dueAt: null },
  ],
  more: 4,
  credits: [{ ticket: 'T-1', customerName: 'Acme Medical' }],
  approvals: [{ title: 'cut over', missing: [{ role: 'qa', count: 1 }], mine: true }],
  checkpoint,
  ...over,
});

test('the text in English', () => {
  const { subject, text } = digestText(facts(), 'en');
  expect(subject).toBe('Service desk digest, 2026-01-05');
  expect(text).toMatchInlineSnapshot(`
    "Open tickets, by time to breach (7)
    - T-1 P1 Late and <b>bold</b> - 2 h overdue, was due 2026-01-05 06:00:00 (UTC+08:00)
    - T-2 P2 Soon - 1 h left, due 2026-01-05 09:00:00 (UTC+08:00)
    - T-3 P3 Waits - on hold, or no SLA target
    - and 4 more

    Service credits awaiting a decision (1)
    - T-1 Acme Medical

    Approvals awaiting signatures (1)
    - cut over - awaiting QA; needs your signature

    Audit checkpoint: perennial/north 41 BwcHBwcHBwcH
    perennial/north
    41
    BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwc=
    — perennial/north c2lnbmF0dXJl
    cGVyZW5uaWFsL25vcnRoCg==
    Keep this email. The line above lets you verify later that the audit log was not altered.

    You receive this digest as a lead. To unsubscribe, have \`digest: off\` set in your entry in the people register.
    "
  `);
});

test.each(locales)(
  'in %s text and HTML end with the whole checkpoint, short form and signature line',
  (locale) => {
    const { text, html } = digestText(facts(), locale);
    for (const body of [text, html])
      for (const part of [...Object.values(checkpoint).map(String)]) expect(body).toContain(part);
  },
);

test.each(locales)('in %s nothing open and nothing sealed is said so', (locale) => {
  const { text } = digestText(
    facts({ tickets: [], more: 0, credits: [], approvals: [], checkpoint: undefined }),
    locale,
  );
  expect(text).toContain(locale === 'en' ? 'Audit checkpoint: none yet' : '暂无');
  expect(text).not.toContain('- ');
});

test('titles are words, never markup or a line of their own', () => {
  const { text, html } = digestText(facts(), 'zh-CN');
  expect(html).not.toContain('<b>');
  expect(html).toContain('&#60;b&#62;bold');
  expect(text).toContain('- T-1 P1 Late and <b>bold</b>');
});

test.each(awkwardTexts)('$name in a title adds no markup to the HTML', ({ text }) => {
  const tagsWith = (title: string) =>
    digestText(facts({ tickets: [{ no: 'T-1', title, level: 'P1', dueAt: now }] }), 'en').html.match(
      /<[^>]*>|&\w/g,
    );
  expect(tagsWith(text)).toEqual(tagsWith('plain'));
});
