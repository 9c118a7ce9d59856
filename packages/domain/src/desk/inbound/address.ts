import type { InboundChannel } from './rules.ts';

/** Digits only, without China's country code or a trunk prefix, so that `+86 21 5555 0101` equals `021-55550101`. */
const phoneDigits = (phone: string): string =>
  phone
    .normalize('NFKC')
    .replace(/\s*(?:ext|x|转|#).*$/i, '')
    .replace(/\D/g, '')
    .replace(/^(?:0086|86(?=\d{10}))?0*/, '');

/** The form in which two addresses of a channel are compared. WeCom's external user ids are case-sensitive. */
export const addressKey = (channel: InboundChannel, address: string): string => {
  if (channel === 'phone') return phoneDigits(address);
  return channel === 'email' ? address.trim().toLowerCase() : address;
};

const isLocal = (digits: string): boolean => /^[2-9]\d{6,7}$/.test(digits);

/** An area code has two or three digits after its zero. Mobile numbers start with 13 to 19. */
const isLocalPartOf = (local: string, whole: string): boolean =>
  isLocal(local) && whole.endsWith(local) && /^(?:10|[2-9]\d{1,2})$/.test(whole.slice(0, -local.length));

/** Whether a contact's entry may mean the caller: it can list several numbers, add an extension, and either may lack the area code. */
export const listsPhone = (entry: string, caller: string): boolean => {
  const key = phoneDigits(caller);
  return (
    key.length >= 7 &&
    entry
      .normalize('NFKC')
      .split(/[/,;、或]/)
      .some((part) => {
        const groups = part.match(/\d+/g) ?? [];
        return groups.some((_, from) =>
          groups.slice(from).some((_group, more) => {
            const number = phoneDigits(groups.slice(from, from + more + 1).join(''));
            return number === key || isLocalPartOf(key, number) || (from === 0 && isLocalPartOf(number, key));
          }),
        );
      })
  );
};
