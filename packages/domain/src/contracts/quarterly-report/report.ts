import { adjustFee } from '../../billing/fee/adjust.ts';
import { sample } from '../../platform/oversight/sample.ts';
import { dateAt } from '../../time/dates.ts';
import { attainmentOf } from '../attainment/attainment.ts';
import { distribution } from '../metrics/distribution.ts';
import { evidenceOf } from './evidence.ts';
import { figuresOf } from './figures.ts';
import { kept } from './kept.ts';
import type { ActionFact, QuarterFacts, QuarterlyReport } from './rules.ts';
import { worth } from './worth.ts';

const followed = (actions: ActionFact[], today: string): QuarterlyReport['actions'] =>
  actions
    .map((action) => ({ ...action, overdue: action.state === 'open' && action.dueOn < today }))
    .toSorted((a, b) => a.dueOn.localeCompare(b.dueOn) || a.no.localeCompare(b.no));

/** Pure: the same facts are the same report. */
export const quarterlyReport = (facts: QuarterFacts): QuarterlyReport => {
  const { contract: told, period, until, promises, credits, use, names, actions } = facts;
  const { feeAdjustment: formula, ...contract } = told;
  const { annualFee } = contract;
  const faults = evidenceOf(facts, 'faults-by-class');
  const channels = evidenceOf(facts, 'tickets-opened').flatMap(({ channel }) => channel ?? []);
  const answered = evidenceOf(facts, 'tickets-resolved').filter((row) => row.answered).length;
  const figures = figuresOf(facts);
  return {
    v: 1,
    ...(facts.corrects && { corrects: facts.corrects }),
    ...(facts.unmeasured && { unmeasured: facts.unmeasured }),
    ...(facts.workDone && { workDone: facts.workDone }),
    contract,
    period,
    until,
    final: until === period.to,
    figures,
    attainment: attainmentOf(promises),
    kept: kept(facts),
    faults: {
      byClass: distribution(faults.map((fault) => fault.class ?? 'unclassified')),
      byModule: distribution(faults.map(({ module = '' }) => module)),
    },
    ...(channels.length > 0 && { byChannel: distribution(channels) }),
    ...(answered > 0 && { answered }),
    breaches: promises
      .filter(({ kind, outcome }) => kind === 'sla' && outcome === 'breached')
      .toSorted((a, b) => (a.dueAt ?? 0) - (b.dueAt ?? 0) || a.ticket.localeCompare(b.ticket)),
    credits,
    use,
    worth: worth(facts),
    ...(names ? { names } : {}),
    ...(actions ? { actions: followed(actions, dateAt(contract.timeZone, until - 1)) } : {}),
    oversight: sample({ contract: contract.id, period, until }, facts.tickets, facts.reviews),
    ...(facts.concessions && { concessions: facts.concessions }),
    ...(facts.untracked && { untracked: facts.untracked }),
    ...(facts.smallTeamApprovals !== undefined && { smallTeamApprovals: facts.smallTeamApprovals }),
    ...(facts.prevention && { prevention: facts.prevention }),
    ...(formula && annualFee
      ? { feeAdjustment: adjustFee(annualFee, formula, figures, facts.unmeasured) }
      : {}),
  };
};
