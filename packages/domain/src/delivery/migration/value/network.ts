/** Addresses as PostgreSQL prints them. Text in any other notation is left for the server to accept or refuse. */
import ipaddr from 'ipaddr.js';
import { unlimited } from './text.ts';
import type { Canonical } from './trace.ts';

const dotted = /(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/;

const ipv6Text = (address: string): string | undefined => {
  // The library would read `::1.2.3.4` as `::ffff:1.2.3.4`.
  const hex = address.replace(dotted, (all, ...octets: string[]) => {
    const bytes = octets.slice(0, 4).map(Number);
    return bytes.some((byte) => byte > 255)
      ? `${all}!`
      : Buffer.from(bytes).toString('hex').replace(/^..../, '$&:');
  });
  if (hex.includes('%') || !ipaddr.IPv6.isValid(hex)) return undefined;
  const parsed = ipaddr.IPv6.parse(hex);
  const text = parsed.toRFC5952String();
  const prefix = /^(::(?:ffff:)?)[0-9a-f]+:[0-9a-f]+$/.exec(text)?.[1];
  return prefix === undefined ? text : prefix + parsed.toByteArray().slice(12).join('.');
};

export const inetOf =
  (type: 'inet' | 'cidr'): Canonical =>
  (text, trace) => {
    const [, address = '', mask] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
    const isV4 = dotted.exec(address)?.index === 0;
    const printed = isV4 ? address.split('.').map(Number).join('.') : ipv6Text(address);
    if (printed === undefined) return unlimited(text, trace);
    const whole = isV4 ? 32 : 128;
    const bits = Number(mask ?? whole);
    return type === 'inet' && bits === whole ? printed : `${printed}/${bits}`;
  };

export const canonicalMac: Canonical = (text, trace) => {
  const digits = text.replaceAll(/[-:.]/g, '').toLowerCase();
  return /^[0-9a-f]{12}$/.test(digits) ? digits.replaceAll(/..(?!$)/g, '$&:') : unlimited(text, trace);
};
