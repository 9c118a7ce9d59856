import { setTimeout as wait } from 'node:timers/promises';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { formatTime, joined, lines, paragraphs } from '@perennial/cli-kit/output/format';
import type { CollectorOutput, TicketEvidence } from '@perennial/client/client';
import { collectorLimits } from '@perennial/domain/prevention/collector/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { collectorMessages } from './messages.ts';

const sheet = ({
  runs: [run],
  site,
  timeZone,
  siteStated,
  timeline,
  outputs = [],
}: TicketEvidence & { outputs?: CollectorOutput[] | undefined }): string => {
  const t = collectorMessages(locale());
  if (!run) return t('none');
  return paragraphs(
    run.site !== site && t('otherSite'),
    joined(
      ' · ',
      t('title', { site: run.siteName }),
      run.endedAt
        ? t('collectedAt', { at: `${formatTime(run.endedAt, timeZone)} (${timeZone})` })
        : t('running'),
      !siteStated && t('guessed'),
    ),
    lines(
      ...run.findings.map(({ text, detail }) => lines(`! ${text}`, detail && `  ${oneLine(detail)}`)),
      ...run.gaps.map(({ text }) => `? ${text}`),
      run.normal,
      run.output === 'expired' && t('expired', { days: collectorLimits.outputDays }),
    ),
    lines(...timeline.map(({ at, text }) => `${formatTime(at, timeZone)}  ${oneLine(text)}`)),
    ...outputs.map(({ kind, text }) => lines(t(`kind.${kind}`), text)),
  );
};

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('evidence');
  const command = (name: string) => parent.command(name).argument('<no>').option('--raw');
  const read = (no: string) => cli.intake.get('/v1/tickets/{no}/evidence', { no });
  const show = async (no: string, { raw }: { raw?: true }): Promise<void> => {
    const reply = await read(no);
    const id = reply.body.runs[0]?.id;
    const outputs =
      raw && id
        ? (await cli.intake.get('/v1/tickets/{no}/evidence/{id}/output', { no, id })).body.items
        : undefined;
    const body = { ...reply.body, outputs };
    await cli.print({ ...reply, body, text: JSON.stringify(body) }, sheet);
  };
  command('show').action(show);
  command('collect').action(async (no, options) => {
    await cli.intake.post('/v1/tickets/{no}/evidence', { no });
    const deadline = Date.now() + 2 * collectorLimits.runMs;
    while (Date.now() < deadline && !(await read(no)).body.runs[0]?.endedAt) await wait(500);
    await show(no, options);
  });
};
