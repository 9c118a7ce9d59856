/** The reason for a change: from `--reason`, or prompted at a terminal. */
import type { Cli } from '../cli.ts';
import { CliFailure, usage } from '../failure.ts';
import { faultsIn } from '../http/problem.ts';
import { t } from '../language.ts';
import { heading } from '../output/table.ts';

/** @throws CliFailure if there is none and no terminal to ask at. */
export const requireReason = async (cli: Cli, given: string | undefined): Promise<string> => {
  const reason = given?.trim() ? given : (await cli.line?.(heading('reason')))?.trim();
  if (!reason) throw usage(t('reason.required'));
  return reason;
};

/** Whether the API rejected a change because it had no reason. */
export const needsReason = (error: unknown): error is CliFailure =>
  faultsIn(error).some(({ path, code }) => path === '/reason' && code === 'required');

/** For requests that need a reason only if they change existing data: asks for one when the API does, and sends again. */
export const withReason = async <T>(
  cli: Cli,
  given: string | undefined,
  send: (reason: string | undefined) => Promise<T>,
): Promise<T> => {
  try {
    return await send(given);
  } catch (error) {
    if (given !== undefined || !needsReason(error)) throw error;
    if (cli.line) return send(await requireReason(cli, undefined));
    throw new CliFailure(error.code, [...error.lines, t('reason.required')], error.json, error);
  }
};

/** The options as a request body, with the reason that it must have. */
export const withRequiredReason = async <Options extends { reason?: string }>(
  cli: Cli,
  options: Options,
) => ({
  ...options,
  reason: await requireReason(cli, options.reason),
});
