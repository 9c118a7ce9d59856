import { refusals } from '@perennial/domain/platform/approval/rules';
import { passkeyFaults } from '@perennial/domain/platform/people/passkey';
import { expect, test } from 'vitest';
import { explain } from './browser/faults.ts';
import { messages } from './browser/messages.ts';

test('every passkey and signature error has a text', () => {
  // What only delegating, revoking, executing and editing meet, this page does not.
  const elsewhere =
    /^(delegation\.(?!none|notAllowed)|revoke|edit|window|state\.(notApproved|executing)|quorum|person\.notAuthor|subject\.own)/;
  const needed = Object.keys(refusals).filter((code) => !elsewhere.test(code));
  expect(
    [...passkeyFaults, ...needed].filter((code) => !Object.hasOwn(messages.en, `error.${code}`)),
  ).toEqual([]);
});

test('the first fault goes before the problem; what is not listed keeps the words of the service', () => {
  const said = (code: string, faults: { code: string; message: string }[] = []) =>
    explain('en', { code, faults, message: 'as the service says', requestId: 'r-1' });
  expect(said('signature.stepUp', [{ code: 'wrong-totp', message: 'm' }])).toContain('Check the clock');
  expect(said('request.invalid', [{ code: 'odd', message: 'needs 12 characters' }])).toBe(
    'needs 12 characters',
  );
  expect(said('something.new')).toBe('as the service says');
  expect(said('internal')).toContain('(r-1)');
  expect(explain('zh-CN', { code: 'auth.locked', faults: [], message: '' })).toContain('锁定');
});
