import { named } from '@perennial/cli-kit/language';
import { formatTime, joined, labelled, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, type Row, table } from '@perennial/cli-kit/output/table';
import type { Change } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';

const classOf = ({ state, kind, risk }: Change): Row => ({
  kind: named('changeKind', kind),
  risk: named('riskClass', risk),
  state: named('changeState', state),
});

export const changesTable = (changes: Change[]): string =>
  table(
    changes.map((change) => ({
      no: change.no,
      ...classOf(change),
      customer: change.customer,
      title: change.title,
    })),
  );

export const changeSheet = (change: Change): string => {
  const { rollback, effectiveness } = change;
  return paragraphs(
    `${change.no} ${oneLine(change.title)}`,
    facts({
      ...classOf(change),
      repeatOf: change.model,
      reason: change.reason,
      sites: change.sites.join(', '),
      modules: change.modules.join(', '),
      configurationItems: change.items.join(', '),
      impact: change.impact,
      rollbackPlan: change.rollbackPlan,
      approval: change.approval,
      implementer: change.executor?.name,
      checks: change.checks
        .map(({ kind, result }) => labelled(named('checkKind', kind), named('checkResult', result)))
        .join(', '),
      rollback: rollback && labelled(named('rollbackResult', rollback.result), rollback.reason),
      effectivenessReview:
        effectiveness &&
        joined(' ', formatTime(effectiveness.dueAt), named('effectiveness', effectiveness.result)),
      nextSteps: change.next.join(', '),
    }),
  );
};
