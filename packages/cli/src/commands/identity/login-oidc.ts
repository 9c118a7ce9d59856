import { createHash, randomBytes } from 'node:crypto';
import type { Cli } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode } from '@perennial/cli-kit/failure';
import { listenOnLoopback } from '@perennial/cli-kit/http/loopback';
import { type Reply, send } from '@perennial/cli-kit/http/send';
import { t } from '@perennial/cli-kit/language';
import { labelled } from '@perennial/cli-kit/output/format';

/** As long as the server keeps a pending sign-in. */
const timeoutMs = 10 * 60_000;

/** Signs in at the organisation's identity provider in a browser, and exchanges the resulting code with PKCE. */
export const withBrowser = async <Body>(cli: Cli, base: string, provider: string): Promise<Reply<Body>> => {
  const verifier = randomBytes(32).toString('base64url');
  const challenge = createHash('sha256').update(verifier).digest('base64url');
  const timeout = AbortSignal.timeout(timeoutMs);
  const page = t('identity.returnToTerminal');
  const loopback = await listenOnLoopback(AbortSignal.any([cli.signal, timeout]), page);
  try {
    const url = new URL(`/auth/oidc/${encodeURIComponent(provider)}`, base);
    url.search = `${new URLSearchParams({ loopback: `${loopback.port}`, challenge })}`;
    cli.err(`${t('identity.openInBrowser')}\n  ${url.href}\n`);
    const query = await loopback.answer.catch((error: unknown) => {
      throw timeout.aborted ? new CliFailure(exitCode.auth, [t('identity.timeout')]) : error;
    });
    const code = query.get('code');
    if (code === null)
      throw new CliFailure(exitCode.auth, [
        labelled(t('identity.refused'), query.get('error_description') ?? query.get('error')),
      ]);
    return await send({
      method: 'POST',
      base,
      path: '/auth/oidc/exchange',
      body: { code, verifier },
      signal: cli.signal,
    });
  } finally {
    await loopback.close();
  }
};
