import type { Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import type { UpgradeSetup } from '@perennial/client/client';
import { summarizeTest } from '@perennial/features/customers/upgrade-setup/rules';
import { readSetup, u } from './ask.ts';

const silentIn = (sites: UpgradeSetup['sites']): string =>
  sites.flatMap(({ name, agentSilent }) => (agentSilent ? name : [])).join(', ');

/** Tests one site, or all that are connected, once their agents run. @throws CliFailure if a test fails. */
export const testSites = async (cli: Cli, only?: string): Promise<void> => {
  const read = async (): Promise<UpgradeSetup['sites']> =>
    (await readSetup(cli)).sites.filter(({ id, connected }) => (only ? id === only : connected));
  let sites = await read();
  while (cli.line && silentIn(sites)) {
    await cli.line(u('awaitAgents', { names: silentIn(sites) }));
    sites = await read();
  }
  if (silentIn(sites)) throw failure(u('agentSilent', { name: silentIn(sites) }));
  const failing: string[] = [];
  for (const { id, name } of sites) {
    const { counts, problems, hasUncovered } = summarizeTest(
      (await cli.intake.post('/v1/sites/{id}/test', { id })).body.items,
    );
    cli.note(
      lines(
        labelled(name, u('tested', counts)),
        ...problems.map(({ evidence }) => evidence.replaceAll(/^/gm, '  - ')),
        hasUncovered && `  ${u('coverCommand')}`,
      ),
    );
    if (counts.failed > 0) failing.push(name);
  }
  if (failing.length > 0) throw failure(u('fixSites', { names: failing.join(', ') }), u('fixAgent'));
};
