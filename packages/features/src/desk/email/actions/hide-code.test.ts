import { idHash } from '@perennial/channels/email/trace';
import { expect, test } from 'vitest';
import { draftOfMail } from './draft.ts';

const thread = `<${idHash('north/confirmation')}@vendor.example>`;
const sent = `Message-ID: <1@vendor.example>\nReferences: ${thread}\nX-Perennial-Delivery: confirmation\n\nYour code is 314159.`;
const mails = {
  'a bounce': `From: mailer-daemon@acme.example\nSubject: Undelivered Mail\n\n550 No such user\n\n${sent}`,
  'a reply': `From: owen@acme.example\nSubject: Re: code\nReferences: ${thread} <1@vendor.example>\n\nIs it 314159?`,
};

test.each(Object.entries(mails))(
  '%s is stored without the confirmation code that it quotes',
  async (_, text) => {
    const raw = Buffer.from(text.replaceAll('\n', '\r\n'));
    const draft = await draftOfMail(
      { store: {}, logger: console },
      { tenant: 'north', own: [], raw, receivedAt: 0 },
    );
    expect(draft.original).toBeUndefined();
    expect(draft.text).toMatch(/No such user|Is it/);
    expect(JSON.stringify(draft)).not.toContain('314159');
  },
);
