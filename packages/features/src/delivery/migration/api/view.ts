import { nextCommands } from '@perennial/definitions/delivery/migration/contract';
import type { MigrationCommandName } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { may } from '@perennial/domain/platform/access/policy';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Urls } from '../../../api-deps.ts';
import { temporalLinks } from '../../../platform/codec/api/index.ts';

export const linksOf = ({ no, workflow }: MigrationRecord, urls: Urls) => {
  const run = `${urls.self}/v1/migrations/${no}`;
  return {
    self: run,
    progress: `${run}/progress`,
    quarantine: `${run}/quarantine`,
    report: `${run}/report`,
    ...temporalLinks(urls, workflow.id),
  };
};

export const procedureOf = (name: MigrationCommandName): Procedure => {
  if (name === 'accept-risk') return 'migration.accept-risk';
  return name === 'edit-plan' || name === 'reload' ? 'migration.plan' : 'migration.operate';
};

/** The run with its links and with the commands that this caller may send now. */
export const runView = (record: MigrationRecord, urls: Urls, scope: Scope) => ({
  ...record,
  next: nextCommands(record, scope.actor).filter((name) => may(scope, procedureOf(name))),
  links: linksOf(record, urls),
});
