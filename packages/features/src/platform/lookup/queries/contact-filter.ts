import { addressKey } from '@perennial/domain/desk/inbound/address';
import { containing } from '@perennial/store/core/lookup';

/** Fewer digits would match most phone numbers. */
const minDigits = 4;

/** Matches a register row's `contacts` by name, email or phone, however the number is spaced. */
export const contactFilter = (text: string): object => {
  const digits = /^[\d\s()+-]{1,40}$/.test(text) ? addressKey('phone', text) : '';
  const isPhone = digits !== '' && text.length >= minDigits;
  // Everybody at a company shares its domain, so only a query with an @ is taken for an email.
  const byText = containing(text, 'row.contacts', text.includes('@') ? ['name', 'email'] : ['name']);
  // The last digits of a number may begin with zeros, which are no trunk prefix.
  const pattern = new RegExp([...digits.padStart(minDigits, '0')].join('\\D*'));
  return isPhone ? { $or: [byText, { 'row.contacts.phone': pattern }] } : byText;
};
