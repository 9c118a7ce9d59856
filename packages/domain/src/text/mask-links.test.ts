import { expect, test } from 'vitest';
import { maskLinks } from './mask-links.ts';

const signature = '0123456789abcdef0123';
const link = `https://desk.test/hooks/ticket/north/t-1001.${signature}.20850`;

test('a link is masked wherever its line is wrapped, and inside a scanner’s URL', () => {
  const wrapped = [...link].map((_, at) => `${link.slice(0, at)}\r\n> ${link.slice(at)}`);
  for (const text of [...wrapped, encodeURIComponent(link), `/hooks/outage/north/t-1.${signature}`])
    expect(maskLinks(text).replace('\r\n> ', '')).toContain('x'.repeat(20));
});

test.each([`main.${signature}.js`, `support+t-1001.${signature}@desk.test`])('%s stays', (text) => {
  expect(maskLinks(text)).toBe(text);
});
