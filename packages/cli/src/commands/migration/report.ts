import type { Command } from 'commander';
import { type GlobalFlags, globalFlags } from '../../call.ts';
import { usage } from '../../failure.ts';
import { download } from '../../http/download.ts';
import type { Io } from '../../io.ts';
import { langOf } from '../../output/page.ts';
import { say } from '../../output/words.ts';
import { type FormatFlags, formatOf, formatOption } from '../file/report-format.ts';
import { verifyReport } from './verify-report.ts';

type Flags = FormatFlags & { verify?: string };

const save = async (io: Io, flags: GlobalFlags, no: string, asked: Flags): Promise<void> => {
  const lang = langOf(io, flags);
  const format = formatOf(asked);
  const file = asked.out ?? `${no}-${lang}.${format}`;
  await download(io, flags, `/exports/migration.${format}`, { run: no, lang }, file);
  io.out(
    flags.json ? `${JSON.stringify({ no, format, lang, file })}\n` : `${say(lang, 'reportSaved')} ${file}\n`,
  );
};

/** GET /exports/migration.{pdf,html,json} of reporting; `--verify` holds a copy against the trail. */
export const addMigrateReport = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('report')
    .description('the report of a run as a file to be signed and filed; or whether a copy of it is genuine')
    .argument('[no]', 'e.g. M-1001; of a JSON copy it is known')
    .addOption(formatOption())
    .option('--out <file>', 'where to; the number and the language unless given')
    .option('--verify <file>', 'compare a copy (PDF, HTML or JSON) with what the audit trail has on record');
  command.action(async (no: string | undefined, asked: Flags) => {
    const flags = globalFlags(command);
    if (asked.verify !== undefined) return verifyReport(io, flags, no, asked.verify);
    if (no === undefined) throw usage('name the run: perennial migrate report M-1001');
    return save(io, flags, no, asked);
  });
};
