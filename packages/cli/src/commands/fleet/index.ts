import type { AddCommands } from '@perennial/cli-kit/cli';
import { bilingual, named } from '@perennial/cli-kit/language';
import { table } from '@perennial/cli-kit/output/table';
import type { FleetPlanEntry, FleetSite } from '@perennial/client/client';

const fleetTable = (sites: FleetSite[]): string =>
  table(
    sites.map(({ site, product, installed, planned, state, ticket, next }) => ({
      site,
      product,
      installed,
      planned: planned?.version,
      state: named('versionState', state),
      ticket,
      nextVersion: next && `${next.version} ${next.on}`,
    })),
  );

const planTable = (entries: FleetPlanEntry[]): string =>
  table(
    entries.map(({ on, customer, product, version, sites, note }) => {
      const sitesWith = (done: boolean): string =>
        sites.flatMap(({ site, state }) => ((state === 'done') === done ? site : [])).join(', ');
      return {
        date: on,
        customer,
        product,
        planned: version,
        upgradedSites: sitesWith(true),
        pendingSites: sitesWith(false),
        note: bilingual(note),
      };
    }),
  );

export const addFleet: AddCommands = (program, cli) => {
  const fleet = program
    .command('fleet')
    .option('--customer <id>')
    .option('--product <id>')
    .option('--drift')
    .option('--cursor <cursor>')
    .action((query) => cli.printPage(cli.intake.get('/v1/fleet', { query }), fleetTable));

  // Commander gives `--customer` to `fleet`, which declares it too.
  fleet
    .command('plan')
    .option('--customer <id>')
    .action(() =>
      cli.printPage(
        cli.intake.get('/v1/fleet/plan', { query: { customer: fleet.opts().customer } }),
        planTable,
      ),
    );
};
