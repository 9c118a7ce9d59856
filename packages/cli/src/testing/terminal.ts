import type { Terminal } from '@perennial/cli-kit/io';
import { withReader } from '@perennial/cli-kit/language';
import type { Locale } from '@perennial/messages/translate';
import { run } from '../run.ts';

export const now = Date.parse('2026-01-05T09:00:00+08:00');

/** Runs the CLI with everything it says kept; it sees no environment and no local stack. */
export const terminal = (over: Partial<Terminal> = {}) => {
  const said = { out: '', err: '' };
  const io: Terminal = {
    out: (text) => {
      said.out += text;
    },
    err: (text) => {
      said.err += text;
    },
    screen: () => undefined,
    settings: { lang: 'en', color: false },
    cwd: '/',
    timeZone: 'Asia/Shanghai',
    now: () => now,
    signal: new AbortController().signal,
    ...over,
  };
  return async (...argv: string[]) => {
    said.out = '';
    said.err = '';
    const code = await run(argv, io);
    return { code, ...said };
  };
};

/** Calls a renderer as a command would, in the time zone of `terminal`. */
export const rendered = <T>(render: () => T, locale: Locale = 'en'): T =>
  withReader({ locale, timeZone: () => 'Asia/Shanghai' }, render);
