import type { AddCommands } from '@perennial/cli-kit/cli';
import { named } from '@perennial/cli-kit/language';
import { table } from '@perennial/cli-kit/output/table';
import type { RequestType } from '@perennial/client/client';

/** A required field has an asterisk. */
const typesTable = (types: RequestType[]): string =>
  table(
    types
      .filter(({ active }) => active)
      .map(({ no, name, type, fields }) => ({
        no,
        name,
        kind: named('ticketType', type),
        customFields: fields.map(({ key, required }) => (required ? `${key}*` : key)).join(' '),
      })),
  );

export const commands: AddCommands = (program, cli) => {
  program
    .command('request-type')
    .command('list')
    .action(() => cli.printPage(cli.intake.get('/v1/request-types'), typesTable));
};
