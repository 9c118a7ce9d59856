import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { CliFailure, exitCode } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { type Json, listAt, textAt } from '../../json.ts';
import { rejectionLine } from '../../output/migration.ts';
import { named } from '../../output/named.ts';
import { langOf } from '../../output/page.ts';
import { type Lang, say } from '../../output/words.ts';
import { addReason, reasonFor } from '../../reason.ts';
import { addRows, type Chosen, chosenRows, namedRows } from './held-rows.ts';

const deeds = {
  waive:
    'leave rows out for good; they stay on record. Asks for the signatures that the plan wants; given again once it is signed, it counts',
  retry: 'write rows again as they were sent, after what held them back was mended elsewhere',
};

/** So many are named one by one; of more it is told how many there are of each table. */
const namedAtMost = 20;

const outcomes = (items: readonly Json[], lang: Lang): string[] => {
  const heads = items.map((one) => ({
    id: textAt(one, 'id'),
    said: named(lang, 'held', textAt(one, 'kind')),
    why: listAt(one, 'rejections').map((why) => `  ${textAt(why, 'rule')} ${rejectionLine(why, lang)}`),
  }));
  const alike = heads.length > namedAtMost ? heads.filter(({ why }) => why.length === 0) : [];
  const counted = Map.groupBy(alike, ({ id, said }) => `${id.split('/')[0]}: ${said}`);
  return [
    ...[...counted].map(([line, rows]) => `${line} (${rows.length})`),
    ...heads.filter((one) => !alike.includes(one)).flatMap(({ id, said, why }) => [`${id}: ${said}`, ...why]),
  ];
};

/** POST /v1/migrations/{no}/quarantine/waive or /retry: many rows at once. */
export const addSettleRows = (quarantine: Command, io: Io): void => {
  for (const [deed, help] of Object.entries(deeds)) {
    const command = addReason(addRows(quarantine.command(deed).description(help)));
    type Typed = Chosen & { reason?: string };
    command.action(async (no: string, names: string[], { reason, ...chosen }: Typed) => {
      const flags = globalFlags(command);
      const lang = langOf(io, flags);
      const typed = { named: namedRows(names, chosen), chosen };
      const why = await reasonFor(io, flags, command, reason);
      const json = { rows: await chosenRows(io, flags, no, typed), reason: why };
      const of = { method: 'POST', path: path('v1', 'migrations', no, 'quarantine', deed), json } as const;
      const answer = await call(io, flags, 'intake', of);
      const items = listAt(answer.json, 'items');
      print(io, flags, answer, () => outcomes(items, lang).join('\n'));
      const left = (kind: string) => items.filter((one) => textAt(one, 'kind') === kind).length;
      if (left('unknown') > 0)
        throw new CliFailure(exitCode.notFound, [`${left('unknown')} of them are not held back`]);
      if (left('still-rejected') > 0)
        throw new CliFailure(exitCode.other, [`${left('still-rejected')} of them are still held back`]);
      if (!flags.json) io.err(`${say(lang, 'thenRetry')}: perennial migrate retry ${no}\n`);
    });
  }
};
