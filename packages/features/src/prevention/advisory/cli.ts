import type { AddCommands } from '@perennial/cli-kit/cli';
import { readDocument } from '@perennial/cli-kit/files/read';
import type { Got } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { formatTime, joined, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import { securityTexts } from '../protection/messages.ts';
import { sentText } from './rules/sent-text.ts';

const text = () => securityTexts(locale());

const advisoryRow = ({
  id,
  severity,
  withdrawn,
  affectedSites,
  unknownSites,
  dueAt,
  summary,
}: Got<'/v1/advisories'>['items'][number]) => ({
  id,
  level: text()(withdrawn ? 'closure.withdrawn' : `severity.${severity}`),
  affectedSites,
  unknownSites,
  due: formatTime(dueAt),
  title: summary,
});

const advisorySheet = (advisory: Got<'/v1/advisories/{id}'>): string =>
  paragraphs(
    facts({ ...advisoryRow(advisory), name: advisory.aliases.join(', ') }),
    table(
      advisory.sites.map(({ site, verdict, matches, dueAt, closure, ticket }) => ({
        site,
        state: text()(`verdict.${verdict}`),
        ticket,
        due: closure ? text()(`closure.${closure}`) : formatTime(dueAt),
        evidence: matches
          .map(({ release, component, version, cause, fixedIn }) =>
            joined(
              ' ',
              release,
              component,
              version,
              cause && text()(`cause.${cause}`),
              fixedIn && `→ ${fixedIn}`,
            ),
          )
          .join('; '),
      })),
    ),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const advisory = program.command('advisory');
  advisory
    .command('import')
    .argument('<files...>')
    .action(async (names) => {
      const total = { added: 0, updated: 0, unchanged: 0 };
      for (const name of names) {
        const { body } = await intake.post('/v1/advisories', { file: await readDocument(cli, name) });
        for (const key of ['added', 'updated', 'unchanged'] as const) total[key] += body[key];
      }
      cli.printResult(total, (counts) => text()('advisory.imported', counts));
    });
  advisory
    .command('list')
    .option('--site <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/advisories', { query }), (items) => table(items.map(advisoryRow))),
    );
  for (const name of ['send', 'withdraw'] as const)
    advisory
      .command(name)
      .argument('<id>')
      .option('--note <text>')
      .action((id, body) =>
        cli.print(intake.post(`/v1/advisories/{id}/${name}`, { id, body }), (result) =>
          sentText(text(), result),
        ),
      );
  advisory
    .command('show')
    .argument('<id>')
    .action((id) => cli.print(intake.get('/v1/advisories/{id}', { id }), advisorySheet));
};
