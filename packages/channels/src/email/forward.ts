/** Finds the customer's mail inside a colleague's forward. */
import { isReplySubject } from '@perennial/domain/desk/inbound/subject';
import { oneLine } from '@perennial/domain/text/rules';
import { fieldIn, isSeparator, simplified, startsHeaderBlock } from './quotes.ts';
import { type Mail, readMail } from './read.ts';

/** `remark` is all that precedes it, including what other colleagues wrote. */
export type Forwarded = Pick<Mail, 'from' | 'subject' | 'text' | 'files'> & { remark: string };

const maxCandidates = 10;

const inlineAt = (
  mail: Mail,
  lines: readonly string[],
  simple: readonly string[],
  start: number,
): Forwarded => {
  const sender = fieldIn(simple[start])?.value ?? '';
  const address =
    sender
      .match(/[\w.+=-]{1,64}@[\w.-]{1,200}/g)
      ?.at(-1)
      ?.toLowerCase() ?? '';
  const fields = new Map<string, string>();
  let end = start;
  for (; end < lines.length; end++) {
    if (simple[end] === '') continue;
    const name = fieldIn(simple[end])?.name;
    if (name === undefined || fields.has(name)) break;
    fields.set(name, lines[end]?.replace(/^[>\s|]*[^:：|]*[:：|][\s*]*/, '') ?? '');
  }
  const remarkEnd = simple.findLastIndex((line, at) => at < start && line !== '' && !isSeparator(line)) + 1;
  const body = lines.slice(end);
  // Where the forwarded mail is marked as a quote, the unmarked lines are the colleague's.
  const isMarked = body[0]?.startsWith('>') ?? false;
  const isRemark = (line: string): boolean => isMarked && !line.startsWith('>');
  return {
    from: { address, name: oneLine(sender.replace(/[<[(].*|[\w.+=-]*@.*|["']/g, ''), 100) },
    subject: oneLine(fields.get('subject') ?? mail.subject, 500),
    text: body
      .filter((line) => !isRemark(line))
      .map((line) => (isMarked ? line.replace(/^> ?/, '') : line))
      .join('\n')
      .trim(),
    files: mail.files,
    remark: [...lines.slice(0, remarkEnd), ...body.filter(isRemark)].join('\n').trim(),
  };
};

/** The mails that it forwards, the outermost first. A reply forwards only what is attached to it. */
export async function* forwardedIn(mail: Mail): AsyncGenerator<Forwarded> {
  const lines = isReplySubject(mail.subject) ? [] : mail.text.split('\n');
  const simple = lines.map(simplified);
  const starts = [...simple.keys()].filter((at) => startsHeaderBlock(simple, at));
  for (const start of starts.slice(0, maxCandidates)) yield inlineAt(mail, lines, simple, start);
  for (const file of mail.files.filter(({ name }) => /\.eml$/i.test(name)).slice(0, maxCandidates)) {
    const { from, subject, text, files } = await readMail(file.content());
    yield {
      from,
      subject,
      text,
      files: [...files, ...mail.files.filter((one) => one !== file)],
      remark: mail.text,
    };
  }
}
