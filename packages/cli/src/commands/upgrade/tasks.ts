/** Manual steps. */

import { stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';
import { locale, named } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { formatTime, joined, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import type { ManualResult, ManualTask, SiteTasks } from '@perennial/client/client';
import { withoutControls } from '@perennial/domain/text/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { inLocale } from '@perennial/messages/translate';

const localized = (title: ManualTask['title']): string => inLocale(title, locale());

export const manualResultText = ({
  at,
  title,
  verdict,
  evidence,
  reported: { by, files },
}: ManualResult): string =>
  withoutControls(
    lines(
      `${formatTime(at)} ${labelled(localized(title), named('verdict', verdict))} · ${manualStepMessages(locale())('reportedBy', { name: by.name })}`,
      ...[...evidence.split('\n'), ...files.map(({ name, sha256 }) => `${name} ${sha256}`)].map(
        (line) => `    ${line}`,
      ),
    ),
  );

const inputs: Partial<Record<ManualTask['kind'], string>> = {
  version: '--value VERSION',
  copy: '--value LOCATION',
  baseline: '--file FILE',
  compare: '--file FILE',
};

const tasksSheet = ({
  upgrade,
  site,
  siteName,
  direction,
  from,
  to,
  wave,
  state,
  task,
  correctable,
  reports,
}: SiteTasks): string => {
  const m = manualStepMessages(locale());
  const submit = ({ number, kind }: ManualTask): string =>
    joined(
      ' ',
      `    perennial upgrade submit ${upgrade} --site ${site} --task ${number} --result passed`,
      inputs[kind],
    );
  return withoutControls(
    paragraphs(
      lines(
        `${siteName} · ${m('context', { direction, from, to })} · ${named('siteState', state)}`,
        wave === 0 && m('rehearsal'),
      ),
      lines(...reports.map(manualResultText)),
      task
        ? lines(
            `${localized(task.title)} · ${m('waiting', { role: named('role', task.role) })}`,
            task.isRecalled && `! ${m('task-recalled')}`,
            task.instruction && localized(task.instruction),
            task.kind === 'copy' && m('copyHint'),
            task.query,
            m('due', { time: formatTime(task.dueAt) }),
            task.turnBackAt && m('turnBack', { time: formatTime(task.turnBackAt) }),
            submit(task),
          )
        : m(state === 'blocked' ? 'blocked' : 'nothing'),
      ...correctable.map((one) =>
        lines(m('correct', { title: localized(one.title) }), `${submit(one)} --note REASON`),
      ),
    ),
  );
};

const resultFile = async (
  cli: Cli,
  path: string,
): Promise<{ sha256: string; name: string; modifiedAt: number }> => ({
  sha256: (await attach(cli, path)).body.sha256,
  name: basename(path),
  modifiedAt: Math.floor((await stat(resolve(cli.cwd, path))).mtimeMs),
});

export const addTasks: AddCommands = (upgrade, cli) => {
  const command = (name: string) => upgrade.command(name).argument('<no>').requiredOption('--site <id>');

  command('task').action((no, { site }) =>
    cli.print(cli.intake.get('/v1/upgrades/{no}/sites/{site}/tasks', { no, site }), tasksSheet),
  );

  command('submit')
    .requiredOption('--task <number>')
    .addOption(choice('--result <result>', ['passed', 'failed'] as const).makeOptionMandatory())
    .option('--note <text>')
    .option('--value <text>')
    .option('--file <file>')
    .option('--fresh')
    .option('--attach <files...>')
    .action(async (no, { site, task: number, file, fresh: isFresh, attach: paths = [], ...given }) => {
      const attachments = await Promise.all(paths.map(async (path) => (await attach(cli, path)).body.sha256));
      const body = { ...given, isFresh, attachments, ...(file && { file: await resultFile(cli, file) }) };
      await cli.print(
        cli.intake.post('/v1/upgrades/{no}/sites/{site}/tasks/{number}/submit', { no, site, number, body }),
        (tasks) => tasksSheet({ ...tasks, reports: tasks.reports.slice(-1) }),
      );
    });
};
