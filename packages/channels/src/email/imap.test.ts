import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { transportOf } from './imap.ts';

const addressFor = async (host, address, security) => {
  const resolve = (_, done) => done(null, [{ address, family: 4 }]);
  return promisify(transportOf({ host, port: 143, security }, [host], resolve).tls.lookup)(host, {});
};

test.each(['imap.example', '93.184.216.34'])(
  '%s gets no unencrypted login at a public address',
  async (host) => {
    await expect(addressFor(host, '93.184.216.34', 'none')).rejects.toThrow('must be encrypted');
    expect(await addressFor(host, '93.184.216.34', 'starttls')).toBe('93.184.216.34');
  },
);

test('a private host that the operator has named may do without TLS', async () => {
  expect(await addressFor('imap.example', '10.0.0.5', 'none')).toBe('10.0.0.5');
});
