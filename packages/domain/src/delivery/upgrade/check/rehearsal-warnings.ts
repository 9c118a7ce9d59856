/** What a rehearsal that passed still has to tell the signers. */
import { type Message, msg } from '@perennial/messages/message';
import { oneLine } from '../../../text/rules.ts';
import type { MayChange } from '../../site-data/rules.ts';
import { draftLines } from '../data/text.ts';
import { dataCheck, type SiteEvidence, type SiteUpgrade } from '../site/rules.ts';
import type { PlanFinding } from './facts.ts';
import { warning } from './find.ts';

export const alarming =
  /(warn|warning|error|exception|fatal|critical|traceback|failed)\b|警告|错误|失败|^perennial: \d+ bytes omitted/i;
const maxLines = 20;

/** The lines of a step's output that report a problem, although the step may have exited with 0. */
export const warningLines = (output: string): string[] => [
  ...new Set(output.split('\n').filter((line) => alarming.test(line))),
];

export const rehearsalWarnings = (
  { upgrade: no, site, stages, steps, safetyCopies }: SiteUpgrade,
  evidence: readonly SiteEvidence[],
  draft: MayChange | undefined,
  noted: readonly Message[] = [],
  droppedColumns: string[] = [],
): PlanFinding[] => {
  const outputs = evidence.filter(
    ({ at, what }) => at >= (stages[0]?.startedAt ?? 0) && /^(run|undo) /.test(what),
  );
  const printed = outputs.flatMap(({ results }) =>
    results.flatMap(({ id: step, evidence: output }) => {
      const lines = warningLines(output);
      const shown =
        lines.length > maxLines ? [...lines.slice(0, maxLines), `… (+${lines.length - maxLines})`] : lines;
      return shown.map((line) => msg('data.rehearsalWarning', { step, detail: oneLine(line, 300) }));
    }),
  );
  const isUnproven = steps.some((step) => step.id === dataCheck && step.warning);
  const copy = safetyCopies?.at(-1);
  const remedy = msg('data.rehearsalRemedy', { no, site });
  return [
    ...(droppedColumns.length > 0
      ? [
          warning(
            '/release',
            'mayChange',
            msg('comparison.droppedColumns', { names: droppedColumns }),
            msg('data.draftRemedy'),
          ),
        ]
      : []),
    ...draftLines(draft).map((line) => warning('/release', 'mayChange', line, msg('data.draftRemedy'))),
    ...noted.map((line) => warning('/rehearsal', 'data', line, remedy)),
    ...(isUnproven ? [warning('/rehearsal', 'data', msg('data.rehearsalUnproven'), remedy)] : []),
    ...(copy && !copy.location
      ? [warning('/recipe/backup', 'safetyCopy', msg('copy.notRehearsed'), msg('copy.notRehearsedRemedy'))]
      : []),
    ...printed.map((problem) => warning('/rehearsal', 'output', problem, remedy)),
  ];
};
