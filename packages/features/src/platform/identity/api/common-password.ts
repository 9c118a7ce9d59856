/** Rejects the passwords that an attacker tries first. Only a new password is checked, never a sign-in. */
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';

/** The list is mostly English; these are frequent in China. */
const chinese = [
  'woaini',
  'woaini1314',
  'woaini520',
  'mima',
  'wodemima',
  'nihao',
  'zhongguo',
  'aini',
  'admin',
  'qwe',
  'asd',
  'abc',
];

const sequences = [
  '01234567890123456789',
  '1234567891011121314',
  'abcdefghijklmnopqrstuvwxyz',
  'qwertyuiopasdfghjklzxcvbnm',
  '1qaz2wsx3edc4rfv5tgb6yhn',
  '1q2w3e4r5t6y7u8i9o0p',
].flatMap((text) => [text, [...text].reverse().join('')]);

const lookalikes: Record<string, string> = { '@': 'a', '0': 'o', '$': 's', '3': 'e', '1': 'i' };

/**
 * Few listed passwords have the required 12 characters, so the usual ways to lengthen one count too: repeating it, and
 * adding a year, a sequence or a few digits and symbols. `context`: words that anyone can guess, such as the vendor's id.
 */
export const isCommonPassword = async (
  password: string,
  context: readonly string[] = [],
): Promise<boolean> => {
  // Loaded on demand, because most processes never see a new password.
  const { dictionary } = await import('@zxcvbn-ts/language-common');
  const lists = [
    dictionary['passwords-common'],
    chinese,
    ['perennial', ...context.map((word) => word.toLowerCase())],
  ];
  const isListed = (text: string): boolean =>
    lists.some((list) => list.includes(text)) || sequences.some((sequence) => sequence.includes(text));
  const isGuessable = (text: string): boolean => {
    const unit = /^(.+?)\1+$/su.exec(text)?.[1] ?? text;
    const spelled = unit.replace(/[@0$31]/g, (sign) => lookalikes[sign] ?? sign);
    return /^[ -~]{0,4}$|^.$/u.test(unit) || isListed(unit) || isListed(spelled);
  };
  const text = password.normalize('NFKC').toLowerCase();
  const [, before = '', word = '', after = ''] = /^(\P{L}*)(.*?)(\P{L}*)$/su.exec(text) ?? [];
  const padding = before + after;
  const digits = padding.replace(/\D/g, '');
  return isGuessable(text) || [word, digits, padding.replace(/\d/g, '')].every(isGuessable);
};

/** @throws DomainError `request.invalid` for the field at `path`. */
export const refuseCommonPassword = async (
  path: string,
  password: string,
  { tenant, person, email }: { tenant: string; person: string; email: string },
): Promise<void> => {
  const names = [tenant, person, email, ...email.split('@')];
  if (await isCommonPassword(password, [...names, ...names.map((name) => name.replace(/\P{L}/gu, ''))]))
    throw invalidField(path, 'common', msg('account.commonPassword'));
};
