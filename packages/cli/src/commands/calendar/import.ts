import { Option } from '@commander-js/extra-typings';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import {
  asUtf8,
  decode,
  documentTypes,
  importCommand,
  readUpload,
  tableTypes,
} from '@perennial/cli-kit/files/read';
import type { NamedFile, Reply } from '@perennial/cli-kit/http/send';
import { parseJson } from '@perennial/cli-kit/json';
import { t } from '@perennial/cli-kit/language';
import { integer } from '@perennial/cli-kit/options/common';
import { withReason } from '@perennial/cli-kit/options/reason';
import { paragraphs } from '@perennial/cli-kit/output/format';
import { impactText } from '../run/render.ts';
import { awaitRun } from '../run/wait.ts';
import { type ImportResult, importedSheet } from './render.ts';

/** The ID of the only calendar. @throws CliFailure telling the user to choose one with `option`. */
export const onlyCalendar = async (cli: Cli, option: string): Promise<string> => {
  const ids = (await cli.intake.get('/v1/calendars')).body.items.map(({ id }) => id);
  const [only, ...others] = ids;
  if (only === undefined) throw usage(t('calendar.none'));
  if (others.length > 0) throw usage(t('calendar.several', { option, ids: ids.join(', ') }));
  return only;
};

/** Whether a file is a holiday notice, as opposed to a calendar. The API validates its content. */
const isNotice = ({ name, bytes, type }: NamedFile): boolean => {
  if (type !== 'application/json') return type !== 'application/yaml';
  const json = parseJson(decode(bytes));
  if (json === undefined) throw usage(t('calendar.notJson', { name }));
  if ('week' in json || 'tz' in json) return false;
  if (Array.isArray(json) || 'days' in json || ('holidays' in json && 'source' in json)) return true;
  throw usage(t('calendar.unknownKind', { name }));
};

export const addCalendarImport: AddCommands = (parent, cli) => {
  const { intake } = cli;
  importCommand(parent, 'import')
    .argument('<file>')
    .option('--calendar <id>')
    .addOption(integer('--year <year>'))
    .option('--add')
    .addOption(new Option('--replace').conflicts('add'))
    .option('--sheet <name>')
    .option('--title <text>')
    .option('--issuer <text>')
    .option('--date <date>')
    .option('--number <text>')
    .option('--url <url>')
    .option('--dry-run')
    .option('--reason <text>')
    .action(async (name, { reason: given, dryRun, encoding, dateOrder, ...noticeOptions }) => {
      const raw = await readUpload(cli, name, { ...documentTypes, ...tableTypes, '.ics': 'text/calendar' });
      const file = raw.type === 'application/json' ? asUtf8(raw) : raw;
      const [option] = Object.keys(noticeOptions);
      if (option !== undefined && !isNotice(file)) throw usage(t('calendar.noticeOption', { name, option }));
      const { calendar, ...notice } = noticeOptions;
      const id = isNotice(file) ? (calendar ?? (await onlyCalendar(cli, '--calendar'))) : undefined;
      const query = { dryRun, encoding, dateOrder };
      const reply = await withReason<Reply<ImportResult>>(cli, given, (reason) =>
        id === undefined
          ? intake.post('/v1/calendars', { file, query, reason })
          : intake.post('/v1/calendars/{id}/holidays', { id, file, query: { ...query, ...notice }, reason }),
      );
      const result = reply.body;
      await cli.print(reply, () => importedSheet(result, dryRun));
      const problem = await awaitRun(cli, result.run);
      if (!cli.flags.json && (dryRun || result.run)) {
        const impact = dryRun
          ? result
          : (await intake.get('/v1/calendars/{id}/impact', { id: result.calendar.id })).body;
        cli.out(`\n${paragraphs(impactText(impact), dryRun && t('output.dryRun'))}\n`);
      }
      if (problem) throw problem;
    });
};
