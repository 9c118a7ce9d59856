/** A Chinese mail has no raw id, unfilled placeholder or English sentence. */
import { type Mail, urlPattern } from '../world/mailbox.ts';
import type { Fault } from '../world/model.ts';

/** Links, addresses and commands are not prose. */
const proseOf = ({ subject, text }: Mail): string =>
  `${subject}\n${text}`
    .replaceAll(urlPattern, ' ')
    .replaceAll(/[\w.+-]+@[\w.-]+/g, ' ')
    .replaceAll(/\bperennial [ -~]+/g, ' ');

const flaws = {
  'an unfilled placeholder': /\{\w+[},]|\b(undefined|NaN|null|Invalid Date)\b|\[object /g,
  'an English sentence': /\b[A-Za-z]+(,? ([a-z]+|[A-Z]+-\d+)){3,}\b/g,
  'a raw id': /(?<![\w./-])[a-z]+((-[a-z\d]+)+|\.[a-z][A-Za-z]{4,})(?![\w-])/g,
};

/** A subject without its numbers and users' words, which names the kind of mail in a fault. */
export const kindOfMail = ({ subject }: Mail): string =>
  `the mail "${subject
    .replaceAll(/\S*MK\d+/gi, '')
    .replaceAll(/\d+/g, '#')
    .slice(0, 40)
    .trim()}"`;

/** Whether we wrote these words, and not a user. */
export type IsOurs = (flaw: keyof typeof flaws, words: string) => boolean;

/** `ids` are those without a hyphen, which look like words. */
export const wordingFaults = (mail: Mail, ids: readonly string[], isOurs: IsOurs = () => true): Fault[] => {
  if (mail.html.includes('<html lang="en"')) return [];
  const prose = proseOf(mail);
  const found = (Object.keys(flaws) as (keyof typeof flaws)[]).map((flaw) => ({
    flaw,
    words: prose.match(flaws[flaw])?.find((words) => isOurs(flaw, words)),
  }));
  const id = { flaw: 'a raw id', words: prose.match(/[\w-]+/g)?.find((word) => ids.includes(word)) };
  return [...found, id].flatMap(({ flaw, words }): Fault[] => {
    if (!words) return [];
    const line = prose.split('\n').find((one) => one.includes(words));
    const what = `a Chinese mail has ${flaw}: ${words.replaceAll(/\d+/g, '#')}`;
    return [{ rule: 'integrity', what, detail: `"${mail.subject}" to ${mail.to}: ${line}` }];
  });
};
