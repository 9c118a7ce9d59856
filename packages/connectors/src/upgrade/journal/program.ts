/** Builds the shell program that installs `steps.sh` at a site, if missing, and calls it. */

import { createHash } from 'node:crypto';
import { connectionParts } from '@perennial/domain/delivery/site-data/connection-parts';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { artefactFolder } from '@perennial/domain/delivery/upgrade/target/rules';
import { stepsText } from './text.ts';

const version = createHash('sha256').update(stepsText).digest('hex').slice(0, 12);

export type Place = { folder: string; env: Record<string, string>; planHash?: string };

/** The braces keep a program truncated in transit from running. */
const headOf = ({ folder, env, planHash }: Place): string => `{
cd ${quote(folder)} || { echo 'perennial broken there is no such folder'; exit 0; }
steps=$(pwd -P)/.perennial/steps-${version}.sh
[ -e "$steps" ] || {
mkdir -p -m 700 .perennial && printf %s ${quote(stepsText)} >"$steps.$$" && mv "$steps.$$" "$steps"
} || { echo 'perennial broken the journal cannot be written'; exit 0; }
${Object.entries({ ...env, ...connectionParts(env.DATABASE_URL) })
  .map(([name, value]) => `export ${name}=${quote(value)}\n`)
  .join('')}${planHash ? `export PERENNIAL_ARTEFACTS="$(pwd -P)"/${quote(artefactFolder(planHash))}` : ''}
`;

const tailOf = (call: readonly string[]): string => `exec /bin/sh "$steps" ${call.map(quote).join(' ')}\n}\n`;

export const programOf = (place: Place, call: readonly string[]): string => headOf(place) + tailOf(call);

/** Through a file, because an argument or a variable holds at most 128 kB. Only one piece is in memory at a time. */
export function* programWithInput(
  place: Place,
  call: readonly string[],
  base64: string | Iterable<string>,
): Generator<string> {
  yield `${headOf(place)}export PERENNIAL_INPUT=.perennial/input.$$\n{ :\n`;
  for (const piece of typeof base64 === 'string' ? [base64] : base64) yield `printf %s ${quote(piece)}\n`;
  yield `} | base64 -d >$PERENNIAL_INPUT || { rm -f $PERENNIAL_INPUT; exit 1; }\n${tailOf(call)}`;
}
