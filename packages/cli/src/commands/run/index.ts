import type { AddCommands } from '@perennial/cli-kit/cli';
import { pagedCommand } from '@perennial/cli-kit/options/common';
import { dueChangesTable, recalculationSheet } from './render.ts';
import { awaitRun } from './wait.ts';

export const addRuns: AddCommands = (program, cli) => {
  pagedCommand(program.command('run'), 'show')
    .argument('<id>')
    .action(async (id, query) => {
      const problem = await awaitRun(cli, { id });
      const reply = await cli.intake.get('/v1/runs/{id}', { id, query });
      if (!cli.flags.json) cli.out(`${recalculationSheet(reply.body)}\n\n`);
      await cli.printPage(reply, dueChangesTable);
      if (problem) throw problem;
    });
};
