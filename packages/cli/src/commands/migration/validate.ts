import type { Command } from 'commander';
import type { Io } from '../../io.ts';
import { at } from '../../json.ts';
import { shownDowntime } from '../../output/migration.ts';
import { say } from '../../output/words.ts';
import { migrationPlans } from './check.ts';

/** POST /v1/migrations/check */
export const addMigrateValidate = (migrate: Command, io: Io): void =>
  migrationPlans.addValidate(
    migrate,
    io,
    'check a plan against both databases: all findings with line and remedy; writes nothing',
    (answer, lang) => {
      const downtime = shownDowntime(at(answer, 'summary') ?? null, lang);
      return downtime === '' ? [] : [`${say(lang, 'downtime')}: ${downtime}`];
    },
  );
