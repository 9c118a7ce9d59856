/** Parses the files that its parent sends, in a process that can be ended when a parser hangs. */
import { isSetupFault } from '@perennial/connectors/database/source-error';
import { DomainError } from '@perennial/domain/errors';
import { targets } from './targets.ts';

export type Job = { target: keyof typeof targets; bytes: Uint8Array };

/** `refusal` is an error that the product shows to the user, and `crash` any other. */
export type Outcome = { refusal?: string; crash?: string; peakMegabytes: number; cpuMs: number };

const failureOf = (error: Error): Pick<Outcome, 'refusal' | 'crash'> =>
  error instanceof DomainError || isSetupFault(error) ? { refusal: error.message } : { crash: error.stack };

process.on('message', async ({ target, bytes }: Job) => {
  const before = process.cpuUsage();
  const failure = await Promise.try(targets[target], bytes).then(() => ({}), failureOf);
  const cpuMs = process.cpuUsage(before).user / 1_000;
  process.send?.({
    ...failure,
    cpuMs,
    peakMegabytes: process.resourceUsage().maxRSS / 1_024,
  } satisfies Outcome);
});
