import { asEvidence, type Coded, multiline, type Text, trusted } from '@perennial/messages/message';

const limit = 2000;

/** Joins what was seen to one text of at most 2000 characters; a clipped end is marked. */
export const evidenceOf = (...parts: string[]): string => {
  // Control characters of a program's output have no place in a record that people and XML exports read.
  const text = parts
    .map((part) => part.replace(/\p{Cc}/gu, (c) => (c === '\n' || c === '\t' ? c : ' ')).trim())
    .filter((part) => part !== '')
    .join('\n');
  if (text.length <= limit) return text;
  const cut = text.slice(0, limit - 1);
  // Never half of a surrogate pair.
  return `${/[\uD800-\uDBFF]$/.test(cut) ? cut.slice(0, -1) : cut}…`;
};

/** A message, followed by a program's output if there is any. It keeps its code unless the message itself is changed. */
export const codedEvidence = (head: Text, output = ''): Coded<'evidence'> => {
  const message = evidenceOf(head.message, output);
  const shown = message.slice(head.message.length + 1);
  return asEvidence(trusted({ ...(shown === '' ? head : multiline([head, { message: shown }])), message }));
};
