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
