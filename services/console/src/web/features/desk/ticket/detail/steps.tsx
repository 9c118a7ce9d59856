import { automationPages } from '@perennial/features/desk/automation/messages';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { When } from '../../../../parts/instant.tsx';
import type { TicketDetail } from '../queries.ts';
import classes from './page.module.css';
import { currentStep, steps } from './progress.ts';

type Step = [name: string, doneAt: string | undefined];

const StepList = ({ all, current }: { all: Step[]; current: number }) => {
  const t = useT();
  return (
    <ol className={classes.steps} aria-label={t('ticketStep.title')}>
      {all.map(([name, doneAt], i) => {
        const at = i < current ? doneAt : undefined;
        return (
          <li key={name} data-done={at && true} aria-current={i === current ? 'step' : undefined}>
            <b>{name}</b>
            {at ? <When at={at} /> : null}
          </li>
        );
      })}
    </ol>
  );
};

/** The six steps, or a question's three. A cancelled ticket has none, and neither has imported history. */
export const Steps = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(automationPages);
  const current = currentStep(ticket);
  const { type, plan, fix } = ticket;
  const { openedAt } = ticket.imported ?? ticket;
  const { triagedAt, answeredAt, resolvedAt, closedAt } = ticket.milestones;
  if (current === undefined || (closedAt && !resolvedAt)) return null;
  if (answeredAt || (type === 'question' && !plan && !fix)) {
    const all: Step[] = [
      [s('step.ask'), openedAt],
      [s('step.answer'), answeredAt],
      [t('ticketStep.close'), closedAt],
    ];
    return <StepList all={all} current={all.filter(([, at]) => at).length} />;
  }
  const doneAt = [openedAt, triagedAt, plan?.at, fix?.proposedAt, resolvedAt, closedAt];
  return <StepList all={steps.map((step, i) => [t(`ticketStep.${step}`), doneAt[i]])} current={current} />;
};
