import { generateKeyPairSync } from 'node:crypto';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { dkimSign } from 'mailauth/lib/dkim/sign.js';
import { expect, test } from 'vitest';
import { readMail } from './read.ts';
import { replyToken, ticketOfToken, tokenIn } from './trace.ts';
import { isVerified, type VerifyOptions } from './verify.ts';

const keys = generateKeyPairSync('rsa', { modulusLength: 1_024 });
const record = `v=DKIM1; k=rsa; p=${keys.publicKey.export({ type: 'spki', format: 'der' }).toString('base64')}`;

const verified = async (source: string, options: Partial<VerifyOptions> = {}) => {
  const raw = Buffer.from(source);
  return isVerified(raw, await readMail(raw), {
    trustedServers: ['mx.vendor.example'],
    resolveTxt: async () => [[record]],
    ...options,
  });
};

const signed = async (
  signingDomain: string,
  more: { maxBodyLength?: number } = {},
  raw = rawMail(),
): Promise<string> => {
  const signer = {
    signingDomain,
    selector: 's',
    privateKey: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }),
    ...more,
  };
  return `${(await dkimSign(raw, { ...signer, signatureData: [signer] })).signatures}${raw}`;
};

test.each([
  [['mx.vendor.example; dmarc=pass (p=none) header.from=acme.example'], true],
  [['MX.vendor.example 1; spf=none; dkim=pass header.i=@mail.acme.example'], true],
  [['mx.vendor.example; spf=pass smtp.mailfrom=wang.fang@acme.example'], true],
  [['filter.example; none', 'mx.vendor.example; dkim=pass header.d=acme.example'], true],
  [['mx.evil.example; dmarc=pass header.from=acme.example'], false],
  [['mx.vendor.example; dkim=none', 'mx.vendor.example; dmarc=pass header.from=acme.example'], false],
  [['mx.vendor.example; dkim=pass header.d=notacme.example; spf=pass smtp.mailfrom=evil.example'], false],
  [['mx.vendor.example; spf=pass smtp.mailfrom=acme.example; dmarc=fail header.from=acme.example'], false],
  [['mx.vendor.example; spf=none (from x; dmarc=pass ) smtp.mailfrom="a; dmarc=pass "@evil.example'], false],
  [['spf=pass smtp.mailfrom=acme.example; dmarc=pass header.from=acme.example'], false],
])('Authentication-Results %j', async (headers, expected) => {
  expect(
    await verified(headers.map((one) => `Authentication-Results: ${one}\r\n`).join('') + rawMail()),
  ).toBe(expected);
});

const pass = 'spf=pass smtp.mail=wang.fang@acme.example';

test.each([
  ['netease', 'mx7; spf=pass smtp.mail=wang.fang@acme.examp\r\n\tle;', true],
  ['mx7', 'mx7; spf=pass smtp.mail=wang.fang@acme.examp\r\n\tle;', true],
  ['netease', 'zwqz-mx-mta-g2-2; spf=none; dk\r\n\tim=pass header.i=@acme.example', true],
  ['netease', `mx41; ${pass}\r\nReceived: from a by mx41 (Coremail)`, true],
  ['netease', `mx41; ${pass}\r\nReceived: from a by smtp3 (Coremail)`, false],
  ['netease', `mx41; ${pass}\r\n\t.other.example`, false],
  ['netease', `mx41; spf=none\r\nAuthentication-Results: mx7; ${pass}`, false],
  ['netease', `netease; ${pass}`, false],
  ['netease', `mx.other.example; ${pass}`, false],
  ['mx7', `mx41; ${pass}`, false],
  ['mx1', 'mx1; dkim=pass\r\n\theader.d=acme.example', true],
])('trusting %s, Authentication-Results %j', async (server, header, expected) => {
  expect(
    await verified(`Authentication-Results: ${header}\r\n${rawMail()}`, { trustedServers: [server] }),
  ).toBe(expected);
});

test('a header without a server name counts where the channel says so', async () => {
  const source = `Authentication-Results: spf=pass smtp.mailfrom=acme.example; dmarc=pass\r\n${rawMail()}`;
  expect(await verified(source, { trustedServers: ['unnamed'] })).toBe(true);
});

test('only an intact signature of the sender’s domain over the whole body counts', async () => {
  expect(await verified(await signed('acme.example'))).toBe(true);
  expect(await verified(`${await signed('acme.example')}QQ==\r\n`)).toBe(false);
  expect(await verified(await signed('evil.example'))).toBe(false);
  expect(await verified(await signed('acme.example', { maxBodyLength: 4 }))).toBe(false);
  expect(await verified(`From: boss@acme.example\r\n${await signed('acme.example')}`)).toBe(false);
  expect(await verified(rawMail())).toBe(false);
});

test('a DNS server that fails or never answers leaves the sender unverified', async () => {
  const source = await signed('acme.example');
  expect(await verified(source, { resolveTxt: () => Promise.reject(new Error('refused')) })).toBe(false);
  expect(await verified(source, { resolveTxt: () => new Promise(() => {}), timeoutMs: 10 })).toBe(false);
});

test('a reply token names one ticket of one vendor, in any letter case', () => {
  const key = Buffer.alloc(32, 1);
  const token = tokenIn(`support+${replyToken(key, 'north', 'T-1001')}@vendor.example`.toUpperCase()) ?? '';
  expect(ticketOfToken(key, 'north', token)).toBe('T-1001');
  expect(ticketOfToken(key, 'south', token)).toBeUndefined();
  expect(ticketOfToken(key, 'north', token.replace('1001', '1002'))).toBeUndefined();
});
