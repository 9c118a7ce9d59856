import type { Command } from 'commander';
import { globalFlags, print } from '../../call.ts';
import type { Io } from '../../io.ts';
import { at, listAt, textAt } from '../../json.ts';
import { renderFitted } from '../../output/fit.ts';
import { headingsOf, readerOf } from '../../output/reader.ts';
import { shownInstant } from '../../output/time.ts';
import { say } from '../../output/words.ts';
import { findingLine, judgeFindings } from '../file/plan.ts';
import { componentsText } from '../release/table.ts';
import { upgradePlans } from './plans.ts';

/** POST /v1/upgrades/check: which sites in which wave, and how soon. */
export const addUpgradePlan = (upgrade: Command, io: Io): void => {
  const command = upgrade
    .command('plan')
    .description('which sites a plan would upgrade, wave by wave, and how soon; stores nothing')
    .argument('<file>', '.yaml, .yml or .json');
  command.action(async (name: string) => {
    const flags = globalFlags(command);
    const reader = readerOf(io, flags);
    const file = await upgradePlans.planNamed(io, flags, name);
    const answer = await upgradePlans.checkAgainst(io, flags, file);
    const since = textAt(answer.json, 'components', 'since');
    const changed = componentsText(answer.json ?? null);
    print(io, flags, answer, () =>
      [
        renderFitted(
          headingsOf(reader, ['wave', 'name', 'firstSiteAt', 'lastSiteAt', 'sites']),
          listAt(answer.json, 'waves').map((wave) => [
            ...[textAt(wave, 'number'), textAt(wave, 'name')],
            ...['firstAt', 'lastAt'].map((one) =>
              shownInstant(textAt(wave, 'earliest', one), reader.timeZone),
            ),
            ([] as unknown[]).concat(at(wave, 'sites') ?? []).join(', '),
          ]),
        ),
        say(reader.lang, 'atTheEarliest'),
        ...(since === '' ? [] : [`${say(reader.lang, 'componentsSince')} ${since}: ${changed}`]),
        ...listAt(answer.json, 'findings').map((one) => findingLine(name, one, reader.lang)),
      ].join('\n'),
    );
    judgeFindings(name, answer, reader.lang);
  });
};
