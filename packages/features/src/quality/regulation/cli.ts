import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { bilingual, named, t } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions, required } from '@perennial/cli-kit/options/body';
import { barSeparated } from '@perennial/cli-kit/options/parse';
import { formatTime, joined, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { dueText } from '@perennial/cli-kit/output/live';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Regulation, RegulationDetail } from '@perennial/client/client';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { words as requirementWords } from '../requirement/cli/render.ts';
import { words } from '../training/cli/options.ts';

const documentOf = (text: string) => {
  const [id, title, owner, ...rest] = barSeparated(text);
  if (id && title && owner && rest.length === 0) return { id, title, owner };
  throw new InvalidArgumentError(t('change.documentFormat'));
};

const releaseOf = (text: string) => {
  const [product, version] = text.split('@');
  if (product && version) return { product, version };
  throw new InvalidArgumentError(t('change.releaseFormat'));
};

const addOptions: BodyOptions<BodyOf<'/v1/regulations'>> = {
  'id': required('--id <id>'),
  'title.zh': required('--zh <title>'),
  'title.en': required('--en <title>'),
  'source': required('--source <text>'),
  'effectiveOn': required('--in-force <date>'),
  'customers': { flags: '--customer <id>', repeat: true },
  'change.risk': { flags: '--risk <class>', choices: riskClasses },
  'change.impact': required('--impact <text>'),
  'change.rollbackPlan': required('--rollback-plan <text>'),
  'release': { flags: '--release <release>', parse: releaseOf },
  'documents': { flags: '--document <what>', repeat: true, parse: documentOf },
  'readers': { flags: '--reader <person>', repeat: true },
  'affects.documents': { flags: '--affects-document <no>', repeat: true },
  'affects.courses': { flags: '--affects-course <id>', repeat: true },
};

const regulationsTable = (items: Regulation[]): string =>
  table(
    items.map(({ id, effectiveOn, completedAt, title }) => ({
      id,
      effectiveFrom: effectiveOn,
      completed: formatTime(completedAt),
      title: bilingual(title),
    })),
  );

const traceSheet = (trace: RegulationDetail): string => {
  const state = (done: boolean): string => t(done ? 'change.done' : 'change.open');
  const changeOf = (customer: string) => trace.changes.find((one) => one.customer === customer)?.no;
  return paragraphs(
    `${trace.id} ${oneLine(bilingual(trace.title))}`,
    facts({
      due: formatTime(trace.clock.dueAt),
      state: named('clockState', trace.clock.state),
      openItems: trace.open,
    }),
    table(
      trace.sites.map(({ site, customer, change, replacement, release, adopted }) => ({
        site,
        change: joined(' ', replacement ?? changeOf(customer), named('changeState', change)),
        release: named('installState', release),
        state: state(adopted),
      })),
    ),
    table(
      trace.documents.map(({ id, title, owner, done }) => ({
        document: id,
        title,
        owner,
        state: state(done !== undefined),
      })),
    ),
    table(
      trace.readers.map(({ person, read }) => ({
        person,
        training: trace.reading.course,
        state: state(read),
      })),
    ),
    ...trace.requirements.map(({ key, title, sites }) =>
      lines(
        oneLine(`${key} ${bilingual(title)}`),
        table(
          sites.map(({ site, result, version, pack }) => ({
            site,
            result: requirementWords()(`state.${result}`),
            version,
            evidence: pack,
          })),
        ),
      ),
    ),
    ...trace.affected.map(({ id, title, revision, state: progress, people }) =>
      lines(
        labelled(
          joined(
            ' ',
            id,
            oneLine(title),
            revision !== undefined && words()('revision', { number: revision }),
          ),
          words()(`affected.${progress}`),
        ),
        table(
          people.map(({ person, customer, doneAt, dueOn }) => ({
            person,
            customer,
            state: state(doneAt !== undefined),
            completed: formatTime(doneAt),
            due: dueOn,
          })),
        ),
      ),
    ),
  );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const regulation = program.command('regulation');

  const add = regulation.command('add');
  const body = bodyOptions(add, cli, addOptions);
  add.action(() =>
    cli.print(intake.post('/v1/regulations', { body: body() }), ({ id, dueAt, changes }) =>
      lines(`${id} ${dueText(dueAt)}`, ...changes.map(({ no, customer }) => `${no} ${customer}`)),
    ),
  );

  regulation.command('list').action(() => cli.printPage(intake.get('/v1/regulations'), regulationsTable));

  regulation
    .command('trace')
    .argument('<id>')
    .action((id) => cli.print(intake.get('/v1/regulations/{id}', { id }), traceSheet));

  regulation
    .command('document-done')
    .argument('<id>')
    .argument('<document>')
    .requiredOption('--note <text>')
    .action((id, document, body) =>
      cli.print(intake.post('/v1/regulations/{id}/documents/{document}/done', { id, document, body }), () =>
        labelled(`${id} ${document}`, t('change.done')),
      ),
    );
};
