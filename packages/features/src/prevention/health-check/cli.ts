import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { decode, readBytes } from '@perennial/cli-kit/files/read';
import { allPages, type BodyOf } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { parseJson } from '@perennial/cli-kit/json';
import { locale } from '@perennial/cli-kit/language';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { decimal } from '@perennial/cli-kit/options/parse';
import { formatTime, joined, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { HealthCheck, HealthCheckPlan } from '@perennial/client/client';
import { healthCheckMessages, itemName, resultText } from './messages.ts';
import { actionKinds, healthCheckStates, intervals, reviewerRoles } from './rules.ts';

const words = () => healthCheckMessages(locale());

const checkSheet = ({ no, contract, state, approval, signature, results, actions }: HealthCheck): string =>
  paragraphs(
    facts({ no, contract, state: words()(`state.${state}`), approval, signer: signature?.name }),
    table(
      results.flatMap(({ site, items }) =>
        items.map((item) => ({
          site,
          id: item.id,
          result: words()(`outcome.${item.outcome}`),
          details: joined(' · ', itemName(item, locale()), resultText(item, locale()), ...item.evidence),
        })),
      ),
      ['site', 'id'],
    ),
    table(
      actions.map(({ no, site, item, kind, tuning }) => ({
        no,
        site,
        id: item,
        kind: words()(`action.${kind}`),
        details: tuning && words()('tuning', { before: tuning.beforeMs, after: tuning.afterMs ?? '–' }),
      })),
    ),
  );

const plansTable = (plans: HealthCheckPlan[]): string =>
  table(
    plans.map(({ id, every, nextDueAt, checklist }) => ({
      contract: id,
      period: words()(`every.${every}`),
      due: formatTime(nextDueAt),
      checks: checklist.length,
    })),
  );

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('health-check');
  parent
    .command('run')
    .argument('<contract>')
    .option('--site <id...>')
    .option('--ticket <no>')
    .addOption(choice('--reviewer <role>', reviewerRoles))
    .action((contract, { site, ticket, reviewer }) =>
      cli.print(
        cli.intake.post('/v1/health-checks', { body: { contract, sites: site, ticket, reviewer } }),
        checkSheet,
      ),
    );
  pagedCommand(parent, 'list')
    .option('--contract <id>')
    .addOption(choice('--state <state>', healthCheckStates))
    .action((query) =>
      cli.printPage(cli.intake.get('/v1/health-checks', { query }), (items) =>
        table(
          items.map(({ no, contract, openedAt, state, counts }) => ({
            no,
            contract,
            opened: formatTime(openedAt),
            state: words()(`state.${state}`),
            finding: counts.failed,
          })),
        ),
      ),
    );
  parent
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(cli.intake.get('/v1/health-checks/{no}', { no }), checkSheet));
  parent
    .command('report')
    .argument('<no>')
    .addOption(choice('--format <format>', ['pdf', 'html', 'json']).default('pdf'))
    .option('--out <file>')
    .action((no, { format, out }) =>
      download(cli, `health-check.${format}`, { no }, out ?? `${no}.${format}`),
    );

  const act = parent.command('act').argument('<no>');
  const action = bodyOptions<BodyOf<'/v1/health-checks/{no}/actions'>>(act, cli, {
    site: required('--site <id>'),
    item: required('--item <id>'),
    kind: required('--kind <kind>', { choices: actionKinds }),
    what: '--what <text>',
    owner: '--owner <person>',
    dueOn: '--due <date>',
    beforeMs: { flags: '--before <ms>', parse: decimal },
  });
  act.action((no) =>
    cli.print(cli.intake.post('/v1/health-checks/{no}/actions', { no, body: action() }), checkSheet),
  );
  parent
    .command('measure')
    .argument('<no>')
    .argument('<action>')
    .addOption(integer('--after <ms>'))
    .action((no, action, { after }) =>
      cli.print(
        cli.intake.post('/v1/health-checks/{no}/measure', { no, body: { action, afterMs: after } }),
        checkSheet,
      ),
    );

  pagedCommand(parent, 'plans').action((query) =>
    cli.printPage(cli.intake.get('/v1/health-check-plans', { query }), plansTable),
  );
  parent
    .command('plan')
    .argument('<contract>')
    .addOption(choice('--every <interval>', intervals))
    .addOption(integer('--day <n>'))
    .addOption(integer('--hour <n>'))
    .addOption(integer('--grace-days <n>'))
    .option('--checklist <file>')
    .option('--pause')
    .option('--reason <text>')
    .action(async (id, { checklist: file, pause, reason, ...given }) => {
      const plans = await allPages((cursor) =>
        cli.intake.get('/v1/health-check-plans', { query: { cursor } }),
      );
      const { every, day, hour, graceDays, checklist: old } = plans.find((plan) => plan.id === id) ?? {};
      const checklist =
        file === undefined
          ? old
          : parseJson<HealthCheckPlan['checklist']>(decode(await readBytes(cli, file)));
      if (file !== undefined && !checklist) throw usage(words()('cli.json', { file }));
      const body = { every, day, hour, graceDays, ...given, checklist, enabled: !pause };
      await cli.print(cli.intake.put('/v1/health-check-plans/{id}', { id, body, reason }), (plan) =>
        plansTable([plan]),
      );
    });
};
