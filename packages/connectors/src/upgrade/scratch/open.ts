/** Opens a site's scratch copy. Only the steps that make and remove it run at the live site; nothing falls back to that. */

import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { Recipe } from '@perennial/domain/delivery/upgrade/plan/rules';
import { readyFile } from '@perennial/domain/delivery/upgrade/rehearsal/schema';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { msg, type Text } from '@perennial/messages/message';
import { OrderRefused } from '../errors.ts';
import { journalTarget } from '../journal/open.ts';
import type { UpgradeTarget } from '../ports.ts';
import type { Shell } from '../shell/port.ts';

/** `url` and `database` are as this process reaches them. Both are absent until the copy runs. */
export type ScratchCopy = { target: UpgradeTarget; url?: string; database?: string | undefined };

const reach = async (shell: Shell, address: string): Promise<string> => {
  const url = new URL(address);
  if (shell.forward) url.port = String(await shell.forward(Number(url.port)));
  return url.href;
};

const refuse = (reason: Text | string): Promise<never> => Promise.reject(new OrderRefused(reason));

const namesFolder = (script: string, folder: string): boolean =>
  !script.includes('PERENNIAL_SCRATCH') &&
  new RegExp(`(?<![\\w.})-])${escapeRegExp(folder)}(?![\\w.-])`).test(script);

const gone = (): Promise<never> => refuse(msg('scratch.gone'));

/** `live` must run scripts itself; an agent opens the copy on its own side. */
export const openScratchCopy = async (
  live: UpgradeTarget,
  { upgrade, recipe }: { upgrade: string; recipe: Pick<Recipe, 'scratch'> | undefined },
  signal: AbortSignal,
): Promise<ScratchCopy> => {
  if (!live.journal) throw new TypeError('This target has no shell');
  const { shell, folder, env, secrets, facts } = live.journal;
  const source = journalTarget(shell, live.journal);
  const { stdout } = await shell.run(`cat ${quote(`${folder}/.perennial/scratch-${upgrade}/ready`)}`, {
    signal,
  });
  const variables = Object.fromEntries(
    [...stdout.matchAll(/^(\w+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value]),
  );
  const ready = readyFile.safeParse(variables).data;
  const namesLive = msg('scratch.namesLiveFolder', { folder });
  const routed = (copy: Omit<UpgradeTarget, 'close'>): UpgradeTarget => ({
    execute: (order, waiting) => {
      const { id, run, check, undo } = order.step;
      if (recipe?.scratch?.some((step) => step.id === id)) return source.execute(order, waiting);
      return [run, check, undo].some((script = '') => namesFolder(script, folder))
        ? refuse(namesLive)
        : copy.execute(order, waiting);
    },
    ask: (question, waiting) =>
      namesFolder(question.script, folder) ? refuse(namesLive) : copy.ask(question, waiting),
    facts: copy.facts,
    close: live.close,
  });
  if (!ready) return { target: routed({ execute: gone, ask: gone, facts: gone }) };
  const { PERENNIAL_SCRATCH, PERENNIAL_KEPT, PORT, DATABASE_URL } = ready;
  const kept = ['LANG', 'TZ', ...PERENNIAL_KEPT.split(' ')];
  const copy = journalTarget(shell, {
    folder: PERENNIAL_SCRATCH,
    env: { ...Object.fromEntries(Object.entries(env).filter(([name]) => kept.includes(name))), ...variables },
    secrets: DATABASE_URL ? [...secrets, new URL(DATABASE_URL).password] : secrets,
    facts,
  });
  return {
    target: routed(copy),
    url: await reach(shell, `http://127.0.0.1:${PORT}`),
    database: DATABASE_URL && (await reach(shell, DATABASE_URL)),
  };
};

/** The copy serves the application under the same path as the live site. */
export const copyUrl = ({ url }: ScratchCopy, liveUrl = ''): string | undefined =>
  url && `${new URL(url).origin}${URL.parse(liveUrl)?.pathname ?? '/'}`;
