import { hash } from 'node:crypto';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { wholeValue } from '@perennial/domain/delivery/upgrade/health/invariant';
import type { Measurement } from '@perennial/domain/delivery/upgrade/health/rules';
import { asEvidence, type Coded, msg } from '@perennial/messages/message';
import { codedEvidence } from '../../evidence.ts';
import type { QuestionAnswer } from '../ports.ts';
import type { Measuring, ProbedSite } from './site.ts';

/** A target returns only this much of the end of an output. */
const returnedLength = 4_000;

/** Prints the line count and hash of a script's output. */
const hashed = (script: string): string => `output=$(mktemp) || exit
trap 'rm -f "$output"' EXIT
trap 'exit 124' TERM
(eval ${quote(script)}) >"$output"
status=$?
[ $status = 0 ] || exit $status
wc -l <"$output" && sha256sum <"$output"`;

export const commandFailure = ({ exitCode, output }: QuestionAnswer): Coded<'evidence'> =>
  codedEvidence(msg('health.exitCode', { code: exitCode }), output);

const hashedOutput = (answer: QuestionAnswer): Measurement => {
  const [, count, sum] = /^\s*(\d+)\s+([0-9a-f]{64})\b/.exec(answer.output) ?? [];
  if (answer.exitCode !== 0 || !count || !sum) return commandFailure(answer);
  const digest = { count: Number(count), hash: sum };
  return { value: wholeValue(digest), digest, ...asEvidence(msg('health.rows', { count })) };
};

export const measureCommand = async (
  { script: run, timeoutMs }: { script: string; timeoutMs: number },
  { target, planHash, env, agent }: ProbedSite,
  { whole, ...waiting }: Measuring,
): Promise<Measurement> => {
  const ask = (script: string) => target.ask({ script, planHash, env, timeoutMs }, waiting);
  const answer = await ask(run);
  if (answer.exitCode !== 0) return { ...commandFailure(answer), exitCode: answer.exitCode };
  const text = answer.output.trim();
  const evidence = msg('health.printed', { value: text });
  if (!whole) return { value: text, ...asEvidence(evidence) };
  // An agent runs only the plan's own scripts, so it has to do the hashing itself.
  if (answer.output.length >= returnedLength)
    return agent ? { ...asEvidence(msg('health.outputTooLong')) } : hashedOutput(await ask(hashed(run)));
  const count = text.split('\n').length;
  const digest = { count, hash: hash('sha256', text), text };
  const value = wholeValue(digest, count === 1 ? text : undefined);
  return { value, digest, ...asEvidence(value === text ? evidence : msg('health.rows', { count })) };
};
