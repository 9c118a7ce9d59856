import type { AddCommands } from '@perennial/cli-kit/cli';
import { bilingual, t } from '@perennial/cli-kit/language';
import { formatTime, joined, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, heading, table } from '@perennial/cli-kit/output/table';
import type { ChangeNotice } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';

export const noticesTable = (notices: ChangeNotice[]): string =>
  table(
    notices.map((notice) => ({
      no: notice.no,
      customer: notice.customer,
      subject: notice.subject.id,
      earliestStart: notice.calledOffAt ? heading('cancelled') : formatTime(notice.earliestStart),
      acknowledgeBy: formatTime(notice.acknowledgeBy),
      acknowledged: formatTime(notice.acknowledged?.at),
      title: bilingual(notice.title),
    })),
  );

const noticeSheet = (notice: ChangeNotice): string =>
  paragraphs(
    `${notice.no} ${oneLine(bilingual(notice.title))}`,
    facts({
      customer: notice.customer,
      subject: notice.subject.id,
      sites: notice.sites.join(', '),
      impact: notice.impact,
      earliestStart: formatTime(notice.earliestStart),
      acknowledgeBy: formatTime(notice.acknowledgeBy),
      acknowledged: joined(' ', formatTime(notice.acknowledged?.at), notice.acknowledged?.note),
      escalated: formatTime(notice.escalatedAt),
      cancelled: formatTime(notice.calledOffAt),
    }),
    lines(
      ...(notice.slots ?? []).map(({ siteName, startsAt }) =>
        oneLine(labelled(siteName, t('upgrade.postponedTo', { time: formatTime(startsAt) }))),
      ),
    ),
  );

export const addChangeNotices: AddCommands = (program, cli) => {
  const { intake } = cli;
  const notice = program.command('notice');

  notice
    .command('list')
    .option('--customer <id>')
    .option('--silent')
    .option('--cursor <cursor>')
    .action((query) => cli.printPage(intake.get('/v1/change-notices', { query }), noticesTable));

  notice
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(intake.get('/v1/change-notices/{no}', { no }), noticeSheet));

  notice
    .command('acknowledge')
    .argument('<no>')
    .option('--note <text>')
    .action((no, body) =>
      cli.print(intake.post('/v1/change-notices/{no}/acknowledge', { no, body }), noticeSheet),
    );
};
