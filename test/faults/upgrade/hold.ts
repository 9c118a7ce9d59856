/** Stops one command of a site's ERP where a test wants whoever works there killed. */
import { existsSync } from 'node:fs';
import { chmod, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import type { DemoPlace } from '@perennial/scenarios/demo/sites';

export const points = ['before', 'within', 'after'] as const;

export type Hold = {
  /** `install/run`; `ask` for what is asked besides the steps. The first one is held. */
  order: string;
  /** Of `./erp`. */
  command: string;
  point: (typeof points)[number];
  /** Into the command, for `within`. */
  seconds: number;
};

/** The ERP's tool with a diary: each line is the key of an order, and a command that was called for it. */
const tool = (hold: Hold | undefined): string => `#!/bin/sh
order=ask
if [ -e "\${PERENNIAL_MARK-}.begun" ]; then read -r order _ <"$PERENNIAL_MARK.begun"; fi
echo "$order $*" >>diary
own() { exec ./erp.own "$@"; }
case $order/$1 in
*${hold ? `${hold.order}/${hold.command}` : '/none'}) mkdir held 2>/dev/null || own "$@" ;;
*) own "$@" ;;
esac
stay() {
  : >held/here
  until [ -e held/go ]; do sleep 0.2; done
}
case ${hold?.point} in
before) stay && own "$@" ;;
within)
  ./erp.own "$@" &
  sleep ${hold?.seconds.toFixed(3)}
  kill -s STOP $!
  stay
  kill -s CONT $!
  wait $!
  ;;
after)
  ./erp.own "$@"
  code=$?
  stay
  exit $code
  ;;
esac
`;

export const keepDiary = async ({ site: { place } }: DemoPlace, hold: Hold | undefined): Promise<void> => {
  await rename(place.at('erp'), place.at('erp.own'));
  await writeFile(place.at('erp'), tool(hold));
  await chmod(place.at('erp'), 0o755);
};

export const isHeld = ({ site: { place } }: DemoPlace): boolean => existsSync(place.at('held', 'here'));

export const letGo = ({ site: { place } }: DemoPlace): Promise<void> => writeFile(place.at('held', 'go'), '');

/** Commands that were called more than once for one order. */
export const calledTwice = async ({ site: { place } }: DemoPlace): Promise<string[]> => {
  const lines = (await readFile(place.at('diary'), 'utf8')).trim().split('\n');
  return lines.filter((line, i) => !line.startsWith('ask ') && lines.indexOf(line) !== i);
};

/** Ends the step that is held, or who watches over it, as a machine that goes down would. */
export const killAtSite = async (
  { site: { place } }: DemoPlace,
  { order }: Hold,
  who: 'step' | 'supervisor',
): Promise<void> => {
  const files = (await readdir(place.at('.perennial'))).filter((file) => file.endsWith('.begun'));
  const entries = await Promise.all(files.map((file) => readFile(place.at('.perennial', file), 'utf8')));
  // Key, digest, when it was given, supervisor, step.
  const entry = entries.map((text) => text.split(' ')).find(([key]) => key?.endsWith(`/${order}`));
  process.kill(Number.parseInt(entry?.[who === 'step' ? 4 : 3] ?? '', 10), 'SIGKILL');
};
