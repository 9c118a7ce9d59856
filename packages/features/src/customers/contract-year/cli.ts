import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { formatDate } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { ContractYear, ServiceDelivery } from '@perennial/client/client';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { promisedText, usedText, yearMessages } from '@perennial/messages/customers/contract-year';
import { label } from '@perennial/messages/labels';
import { exportYear } from './cli/export.ts';

const countsOf = ({ done, open, overdue, missed, untracked }: ContractYear['summary']): string =>
  yearMessages(locale())('counts', { done, open, overdue: overdue + missed, untracked });

const sheet = ({ id, customer, from, to, summary, services }: ContractYear): string => {
  const t = yearMessages(locale());
  const rows = services.map((one) => {
    const owed = one.obligations.filter(({ state }) => state !== 'cancelled');
    return {
      service: label(locale(), 'service', one.service),
      entitlement: promisedText(t, one),
      used: usedText(t, one),
      completed: owed.length > 0 && `${owed.filter(({ state }) => state === 'done').length}/${owed.length}`,
      evidence: one.evidence.length,
    };
  });
  return `${facts({ id, customer, from, to, state: countsOf(summary) })}\n\n${table(rows)}`;
};

const obligationsTable = (services: readonly ServiceDelivery[]): string => {
  const t = yearMessages(locale());
  return table(
    services
      .flatMap(({ obligations }) => obligations)
      .sort((a, b) => a.dueOn.localeCompare(b.dueOn))
      .map(({ dueOn, kind, site, state, late, owner, evidence }) => ({
        due: dueOn,
        kind: t(`kind.${kind}`),
        site,
        state: t(`state.${late ? 'late' : state}`),
        owner: owner ?? t('leads'),
        evidence: evidence?.id,
      })),
  );
};

const evidenceTable = (services: readonly ServiceDelivery[]): string => {
  const t = yearMessages(locale());
  return table(
    services.flatMap(({ service, evidence }) =>
      evidence.map(({ at, title, basis, demo }) => ({
        date: formatDate(at),
        service: label(locale(), 'service', service),
        title: title[locale() === 'en' ? 'en' : 'zh'],
        kind: demo ? t('demo') : t(`basis.${basis}`),
      })),
    ),
  );
};

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('year');
  const get = (id: string) => cli.intake.get('/v1/contract-years/{id}', { id });
  pagedCommand(parent, 'list')
    .addOption(choice('--state <state>', ['open', 'overdue', 'closed', 'all']))
    .option('--customer <id>')
    .option('--contract <id>')
    .option('--owner <person>')
    .action((query) =>
      cli.printPage(cli.intake.get('/v1/contract-years', { query }), (items) => {
        const t = yearMessages(locale());
        return table(
          items.map(({ id, customer, to, summary }) => ({
            id,
            customer,
            to,
            state: countsOf(summary),
            nextStep: summary.next && `${summary.next.dueOn} ${t(`kind.${summary.next.kind}`)}`,
          })),
        );
      }),
    );
  parent
    .command('show')
    .argument('<id>')
    .action((id) => cli.print(get(id), sheet));
  parent
    .command('export')
    .argument('<id>')
    .option('--out <file>')
    .action((id, { out = `${id}.tar.gz` }) => exportYear(cli, id, out));
  for (const [name, tableOf] of [
    ['obligations', obligationsTable],
    ['evidence', evidenceTable],
  ] as const)
    parent
      .command(name)
      .argument('<id>')
      .addOption(choice('--service <service>', serviceKeys))
      .action(async (id, { service }) => {
        const { services } = (await get(id)).body;
        const items = services.filter((one) => one.service === (service ?? one.service));
        cli.printResult({ items }, () => tableOf(items));
      });
};
