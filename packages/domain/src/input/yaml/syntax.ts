/** What breaks YAML in files people type, in words that say what to write instead. */

import { type Message, msg } from '@perennial/messages/message';
import type { YAMLParseError } from 'yaml';

type Code = YAMLParseError['code'];

const indent = msg('file.badIndent');
const byCode: Partial<Record<Code, Message>> = {
  MULTIPLE_DOCS: msg('file.severalDocuments'),
  TAB_AS_INDENT: msg('file.tabIndent'),
  BAD_INDENT: indent,
};

/** Why a line is no `key: value`. */
const withoutColon = [
  [/^[^"'#]*：/, msg('file.fullWidthColon')],
  [/^[^"'#]*:[\u00a0\u3000]/, msg('file.oddSpace')],
  [/^[^"'#:]*:\S/, msg('file.noSpace')],
] as const;

/** `line`: the text of the one it names. */
export const syntaxAdvice = ({ code, message }: YAMLParseError, line: string): Message => {
  const known = byCode[code];
  if (known !== undefined) return known;
  if (code === 'BLOCK_AS_IMPLICIT_KEY') return /: .*:(\s|$)/.test(line) ? msg('file.secondColon') : indent;
  if (code !== 'MULTILINE_IMPLICIT_KEY') return msg('file.notYaml', { detail: message });
  return withoutColon.find(([typed]) => typed.test(line))?.[1] ?? msg('file.notKeyValue');
};
