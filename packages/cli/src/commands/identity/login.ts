import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { addressOf } from '@perennial/cli-kit/connection/resolve';
import { forgetSession, savedSession, saveSession } from '@perennial/cli-kit/connection/session-file';
import { CliFailure, exitCode, usage } from '@perennial/cli-kit/failure';
import { type Reply, send } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { type CodeChannel, codeChannels } from '@perennial/domain/platform/people/sign-in';
import { withBrowser } from './login-oidc.ts';

type SignIn = Reply<{ token?: string; twoFactorRedirect?: boolean }>;

const withSentCode = async (cli: Cli, base: string, key: string, channel: CodeChannel): Promise<SignIn> => {
  if (!cli.secret) throw usage(t('identity.needsTerminal'));
  const request = { method: 'POST', base, key, signal: cli.signal };
  await send({ ...request, path: '/auth/two-factor/send-code', body: { channel } });
  const body = { code: await cli.secret(t('identity.sentCode')) };
  const reply: Reply<{ token: string; mustEnrol: boolean }> = await send({
    ...request,
    path: '/auth/two-factor/verify-code',
    body,
  });
  if (reply.body.mustEnrol) throw new CliFailure(exitCode.auth, [t('identity.noSecondFactor', { base })]);
  return reply;
};

const withPassword = async (
  cli: Cli,
  base: string,
  email: string,
  channel?: CodeChannel,
): Promise<SignIn> => {
  const password = cli.settings.password ?? (await cli.secret?.(t('identity.password')));
  if (password === undefined) throw usage(t('identity.noPassword'));
  const reply: SignIn = await send({
    method: 'POST',
    base,
    path: '/auth/sign-in/email',
    body: { email, password },
    signal: cli.signal,
  });
  if (reply.body.twoFactorRedirect) return reply;
  if (channel) return withSentCode(cli, base, reply.body.token ?? '', channel);
  throw new CliFailure(exitCode.auth, [t('identity.noSecondFactor', { base })]);
};

/** Continues the sign-in that the cookies of `first` identify. */
const withCode = async (
  cli: Cli,
  base: string,
  first: SignIn,
  given: string | undefined,
): Promise<SignIn> => {
  const code = given ?? (await cli.secret?.(t('identity.code')));
  if (code === undefined) throw usage(t('identity.noCode'));
  const headers = { cookie: first.cookies.map((one) => one.split(';')[0]).join('; ') };
  return send({
    method: 'POST',
    base,
    path: '/auth/two-factor/verify-totp',
    body: { code },
    headers,
    signal: cli.signal,
  });
};

export const addLogin: AddCommands = (program, cli) => {
  const { configDir } = cli.settings;

  program
    .command('login')
    .option('--email <address>')
    .option('--totp <code>')
    .option('--oidc <provider>')
    .addOption(choice('--send-code <channel>', codeChannels))
    .action(async ({ email, totp, oidc, sendCode }) => {
      const name = email ?? oidc;
      if (name === undefined || (email !== undefined && oidc !== undefined))
        throw usage(t('usage.eitherOr', { name: '--email', other: '--oidc' }));
      if (configDir === undefined) throw usage(t('identity.noConfigDir'));
      const base = addressOf('intake', cli.flags, cli);
      const first: SignIn = await (oidc === undefined
        ? withPassword(cli, base, name, sendCode)
        : withBrowser(cli, base, name));
      const { body } = first.body.twoFactorRedirect ? await withCode(cli, base, first, totp) : first;
      saveSession(configDir, base, { token: body.token ?? '', email: name });
      cli.out(`${t(oidc === undefined ? 'identity.signedIn' : 'identity.signedInWith', { name, base })}\n`);
    });

  program.command('logout').action(async () => {
    const base = addressOf('intake', cli.flags, cli);
    const session = savedSession(configDir, base);
    if (configDir === undefined || session === undefined) throw usage(t('identity.notSignedIn', { base }));
    // The token is deleted only after the service has ended the session.
    await send({
      method: 'POST',
      base,
      path: '/auth/sign-out',
      key: session.token,
      body: {},
      signal: cli.signal,
    });
    forgetSession(configDir, base);
    cli.out(`${t('identity.signedOut', { name: session.email, base })}\n`);
  });
};
