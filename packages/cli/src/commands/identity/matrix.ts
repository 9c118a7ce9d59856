import type { AddCommands } from '@perennial/cli-kit/cli';
import { named, t } from '@perennial/cli-kit/language';
import { joined, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { grid, heading } from '@perennial/cli-kit/output/table';
import { accessMatrix } from '@perennial/domain/platform/access/matrix';
import { isCustomerRole, type Role, roles } from '@perennial/domain/scope/rules';

/** All roles side by side leave two characters for each. */
const short: Record<Role, string> = {
  'agent': 'ag',
  'lead': 'ld',
  'engineer': 'en',
  'qa': 'qa',
  'project-manager': 'pm',
  'customer': 'cu',
  'customer-owner': 'co',
  'administrator': 'ad',
  'security-administrator': 'sa',
  'auditor': 'au',
  'bookkeeper': 'bk',
};

const legendOf = (role: Role): string =>
  joined(' ', short[role], named('role', role), isCustomerRole(role) && t('identity.ownRecords'));

/** Prints the permission table that is compiled into this version, without calling a service. */
export const addAccess: AddCommands = (program, cli) => {
  program
    .command('access')
    .command('matrix')
    .action(() => {
      const procedures = accessMatrix.map((row) => ({ procedure: row.action, roles: row.roles }));
      const rows = procedures.map((row) => [
        row.procedure,
        ...roles.map((role) => (row.roles.includes(role) ? 'x' : '·')),
      ]);
      cli.printResult({ roles, procedures }, () =>
        paragraphs(
          grid([heading('action'), ...roles.map((role) => short[role])], rows),
          lines(...roles.map(legendOf)),
        ),
      );
    });
};
