/** OAuth2 logins and providers' limits, against a local SMTP server. */
import { connect } from 'node:net';
import { fakeServer } from '@perennial/testkit/channels/fake-server';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { createTransport } from 'nodemailer';
import { expect, onTestFinished, test } from 'vitest';
import { emailChannel } from '../email.ts';
import { verifySmtp } from '../verify-smtp.ts';
import { smtpFailure } from './smtp-failure.ts';
import { parseSmtpUrl, smtpConnection } from './smtp-url.ts';

const from = 'desk@vendor.example';
const message = { key: 'k', tenant: 'v', thread: 't', to: 'a@acme.example', subject: 's', text: 't' };

test.each([
  ['clientSecret=s%2B1&scope=smtp', 'grant_type=client_credentials&client_secret=s%2B1&scope=smtp'],
  ['refreshToken=1//r', 'grant_type=refresh_token&refresh_token=1%2F%2Fr'],
])('logs in with XOAUTH2 for %s, and mail waits while there is no valid token', async (query, grant) => {
  const smtp = await smtpFarSide({ login: { user: from, password: 'valid', isToken: true }, startTls: true });
  let issued: object = { error: 'invalid_client' };
  const oauth = await fakeServer(({ body }) =>
    Response.json(body === `client_id=app&${grant}` ? issued : {}),
  );
  const smtpUrl = `smtp://desk%40vendor.example@127.0.0.1:${smtp.port}?tls.rejectUnauthorized=false&clientId=app&tokenUrl=${oauth.url}&${query}`;
  const channel = emailChannel({ smtpUrl, from });
  onTestFinished(async () => {
    channel.close();
    await Promise.all([smtp.close(), oauth.close()]);
  });
  await expect(channel.deliver(message)).rejects.toMatchObject({
    retryable: true,
    message: expect.stringContaining('invalid_client'),
  });
  issued = { access_token: 'expired' };
  await expect(channel.deliver(message)).rejects.toMatchObject({ retryable: true });
  await expect(verifySmtp(smtpUrl)).rejects.toThrow('535');
  issued = { access_token: 'valid' };
  await verifySmtp(smtpUrl);
  await channel.deliver(message);
  expect(smtp.sessions).toMatchObject([{ user: from }]);
});

test.each([
  ['10.0.0.5', '', false, [false]],
  ['10.0.0.5', '&requireTLS=true', false, []],
  ['93.184.216.34', '', false, []],
  ['93.184.216.34', '&requireTLS=false', false, []],
  ['93.184.216.34', '', true, [true]],
])('a relay at %s%s, STARTTLS %s, gets mails over TLS: %j', async (address, query, startTls, secure) => {
  const smtp = await smtpFarSide({ startTls });
  onTestFinished(smtp.close);
  // The socket goes to loopback, and only reports the address.
  const dial = (options) => Object.defineProperty(connect(options), 'remoteAddress', { value: address });
  const url = `smtp://127.0.0.1:${smtp.port}?tls.rejectUnauthorized=false${query}`;
  const sent = createTransport(smtpConnection(url, dial)).sendMail({ from, to: message.to, text: 'code' });
  await (secure.length > 0 ? sent : expect(sent).rejects.toThrow('STARTTLS'));
  expect(smtp.sessions.map((session) => session.secure)).toEqual(secure);
});

test('a known host supplies the token URL and scope', () => {
  expect(
    parseSmtpUrl('smtp://d@smtp.office365.com:587?directoryId=x&clientId=a&clientSecret=s'),
  ).toMatchObject({
    url: 'smtp://smtp.office365.com:587',
    oauth: {
      tokenUrl: 'https://login.microsoftonline.com/x/oauth2/v2.0/token',
      scope: 'https://outlook.office365.com/.default',
    },
  });
});

test.each([
  ['smtp://d@smtp.office365.com?clientId=a&clientSecret=s', 'directoryId'],
  ['smtp://d@smtp.gmail.com?clientId=a', 'refreshToken'],
  ['smtp://smtp.gmail.com?clientId=a&refreshToken=r', 'the user'],
])('%s lacks %s', (url, missing) => {
  expect(() => parseSmtpUrl(url)).toThrow(missing);
});

test.each([
  ['550 Connection frequency limited', 'pause'],
  ['554 MI:SFQ 163 smtp3', 'pause'],
  ['550 5.4.5 Daily user sending limit exceeded', 'pause'],
  ['554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'pause'],
  ['432 4.3.2 Concurrent connections limit exceeded', 'pause'],
  ['450 4.7.1 Error: too much mail from you', 'pause'],
  ['421 Closing', 'pause'],
  ['450 4.2.1 The user is receiving mail at a rate that is too high', 'retry'],
  ['550 Busy, please try again later', 'retry'],
  ['550 5.1.1 <rate.frequency@acme.example> unknown', 'final'],
  ['552 5.2.2 Mailbox quota exceeded', 'final'],
  ['552 Message size limit exceeded', 'final'],
  ['554 DT:SPM', 'final'],
])('%s: %s', (response, expected) => {
  const { retryable, destination } = smtpFailure({
    code: 'EENVELOPE',
    response,
    responseCode: Number(response.slice(0, 3)),
  });
  expect([retryable, destination === 'busy']).toEqual([expected !== 'final', expected === 'pause']);
});
