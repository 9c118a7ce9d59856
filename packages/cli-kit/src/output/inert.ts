/** Everything that a command prints passes through here, so no user's text can control the terminal. */
import { withoutControls } from '@perennial/domain/text/rules';
import type { Io, Terminal } from '../io.ts';

/** JSON allows these unescaped. Escaping them changes no value. */
const rawInJson = /[\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g;
const jsonEscape = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

export const inertJson = (json: string): string => json.replace(rawInJson, jsonEscape);

/** Keeps `\r\n`, which iCalendar and CSV need. */
const inertText = (text: string): string => text.split('\r\n').map(withoutControls).join('\r\n');

export const inertIo = (terminal: Terminal, isJson: () => boolean): Io => {
  // Inherits, because copying would evaluate the slow `timeZone` getter.
  const io: Io = Object.create(terminal);
  io.raw = { out: terminal.out, err: terminal.err };
  io.out = (text) => terminal.out(inertText(isJson() ? inertJson(text) : text));
  io.err = (text) => terminal.err(inertText(text));
  return io;
};
