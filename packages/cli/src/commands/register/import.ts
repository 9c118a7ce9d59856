import { extname } from 'node:path';
import type { Command } from 'commander';
import { globalFlags, print } from '../../call.ts';
import { usage } from '../../failure.ts';
import { bytesOf } from '../../files.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { type Json, listAt, textAt } from '../../json.ts';
import { langOf } from '../../output/page.ts';
import { say } from '../../output/words.ts';
import { addReason, ifChanged, withReason } from '../../reason.ts';
import { sendFile } from '../file/send.ts';
import { registerArgument } from './names.ts';

type Flags = { dryRun?: boolean; reason?: string };

const types: Record<string, string> = {
  '.csv': 'text/csv',
  '.xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  '.yaml': 'application/yaml',
  '.yml': 'application/yaml',
  '.json': 'application/json',
};

const summaryOf = (json: Json | undefined): string =>
  ['created', 'updated', 'unchanged'].map((name) => `${name} ${textAt(json, name) || '0'}`).join(', ');

/** POST /v1/registers/{register}/import */
export const addImport = (register: Command, io: Io): void => {
  const command = register
    .command('import')
    .description('put rows into a register, from a sheet or a list in YAML; all of them or none')
    .addArgument(registerArgument())
    .argument('<file>', '.csv, .xlsx, .yaml or .json')
    .option('--dry-run', 'check the rows and change nothing');
  addReason(command, ifChanged);
  command.action(async (name: string, file: string, { dryRun, reason: typed }: Flags) => {
    const flags = globalFlags(command);
    const type = types[extname(file).toLowerCase()];
    if (type === undefined)
      throw usage(
        `${file}: a register is imported from a file that ends in ${Object.keys(types).join(', ')}`,
      );
    const bytes = await bytesOf(file, io.cwd);
    const answer = await withReason(io, flags, { command, typed }, (reason) =>
      sendFile(
        io,
        flags,
        path('v1', 'registers', name, 'import'),
        { name: file, bytes, type },
        { dryRun: dryRun ? true : undefined },
        reason,
      ),
    );
    const older = listAt(answer.json, 'older').map(String);
    print(io, flags, answer, () =>
      [
        `${name}: ${summaryOf(answer.json)}${dryRun ? ' (dry run)' : ''}`,
        ...(older.length === 0
          ? []
          : [say(langOf(io, flags), 'olderVersions'), ...older.map((one) => `  ${one}`)]),
      ].join('\n'),
    );
  });
};
