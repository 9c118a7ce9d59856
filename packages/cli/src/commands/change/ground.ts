/** What a new change rests on: what was tried, and what it came from. */
import type { repeatBody } from '@perennial/domain/change/schema';
import { InvalidArgumentError } from 'commander';
import type { Json } from '../../json.ts';
import type { BodyOption } from '../body.ts';

/** `WHAT | RESULT`, and after another bar the hashes of attachments. */
const evidence = (text: string): Json => {
  const [what, result, attachments = '', ...rest] = text.split('|').map((part) => part.trim());
  if (!what || !result || rest.length > 0)
    throw new InvalidArgumentError('Write WHAT | RESULT, or WHAT | RESULT | SHA256 SHA256.');
  return { what, result, attachments: attachments.split(/\s+/).filter((hash) => hash !== '') };
};

export const groundOptions: readonly BodyOption<
  Pick<(typeof repeatBody)['_input'], 'evidence' | 'source'>
>[] = [
  {
    to: 'evidence',
    flags: '--evidence <what>',
    help: 'what was tried: "WHAT | RESULT"; may be repeated',
    repeat: true,
    read: evidence,
  },
  { to: 'source.type', flags: '--from-type <type>', help: 'ticket, migration or regulation it came from' },
  { to: 'source.id', flags: '--from <no>', help: 'its number' },
];
