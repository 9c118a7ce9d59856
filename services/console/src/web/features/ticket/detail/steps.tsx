import { useT } from '../../../i18n/hooks.ts';
import type { TicketDetail } from '../queries.ts';
import { When } from '../when.tsx';
import classes from './page.module.css';
import { currentStep, steps } from './progress.ts';

/** The six steps. A cancelled ticket has none, and neither has imported history. */
export const Steps = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const current = currentStep(ticket);
  const { triagedAt, respondedAt, resolvedAt, closedAt } = ticket.milestones;
  if (current === undefined || (closedAt && !resolvedAt)) return null;
  const doneAt = [ticket.openedAt, triagedAt, respondedAt, ticket.fix?.proposedAt, resolvedAt, closedAt];
  return (
    <ol className={classes.steps} aria-label={t('ticketStep.title')}>
      {steps.map((step, i) => {
        const at = i < current ? doneAt[i] : undefined;
        return (
          <li key={step} data-done={at && true} aria-current={i === current ? 'step' : undefined}>
            <b>{t(`ticketStep.${step}`)}</b>
            {at ? <When at={at} /> : null}
          </li>
        );
      })}
    </ol>
  );
};
