/** A contract's SLA under a scenario. The what-if and next year's draft both come from here, so they cannot differ. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type {
  ClockPolicyOf,
  Contract,
  ContractOf,
  HoursRef,
  LevelTermsOf,
} from '@perennial/domain/contracts/contract/rules';
import { isSameDay, type Target } from '@perennial/domain/contracts/sla/policy/rules';
import { type Level, levels } from '@perennial/domain/desk/ticket/rules';
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Scenario, TargetLine } from '../rules.ts';

type Always = { kind: '24x7' };
type Terms<H> = Partial<Record<Level, LevelTermsOf<H | Always>>>;

/** A past ticket says when each of these was reached, so a target for it can be added. */
const addable = ['acknowledge', 'triage', 'response', 'workaround', 'resolution'] as const;

const scaled = (target: Target, { targetPercent = 100, roundTheClock }: Scenario): Target => {
  if (isSameDay(target)) return target;
  if ('workingDays' in target && !roundTheClock)
    return { ...target, workingDays: Math.max(1, Math.round((target.workingDays * targetPercent) / 100)) };
  const ms = 'ms' in target ? target.ms : target.workingDays * dayMs;
  return { ms: Math.max(1_000, Math.round((ms * targetPercent) / 100_000) * 1_000) };
};

const levelUnder = <H>(
  level: Level,
  terms: LevelTermsOf<H | Always>,
  scenario: Scenario,
): LevelTermsOf<H | Always> => {
  const clocks = terms.clocks.map((clock): ClockPolicyOf<H | Always> => {
    if (clock.kind !== 'sla') return clock;
    return {
      ...clock,
      target: scaled(clock.target, scenario),
      ...(scenario.roundTheClock && { hours: { kind: '24x7' } }),
    };
  });
  for (const { clock: name, target } of scenario.targets?.filter((one) => one.level === level) ?? []) {
    const at = clocks.findIndex((clock) => clock.name === name);
    const [known, goal] = [clocks[at], addable.find((one) => one === name)];
    if (known) clocks[at] = { ...known, kind: 'sla', target };
    else if (goal)
      clocks.push({
        name,
        goal,
        target,
        kind: 'sla',
        startsOn: 'opened',
        warnAtPct: [50, 80],
        steps: [],
        hours: clocks.find(({ kind }) => kind === 'sla')?.hours ?? { kind: '24x7' },
        pausesOn: ['customer', 'window'],
      });
  }
  return { ...terms, clocks };
};

const levelsUnder = <H, T extends Terms<H>>(terms: T, scenario: Scenario): T => ({
  ...terms,
  ...Object.fromEntries(
    levels.flatMap((level) => (terms[level] ? [[level, levelUnder(level, terms[level], scenario)]] : [])),
  ),
});

/** @throws DomainError `request.invalid` for a phase or clock that the contract does not have. `path` is the scenario's. */
export const checkScenario = (
  { phases = [], levels: base }: Contract,
  { wholeSystem, targets = [] }: Scenario,
  path: string,
): void => {
  const names = phases.map(({ name }) => name);
  if (wholeSystem !== undefined && !names.includes(wholeSystem))
    throw invalidField(
      `${path}/wholeSystem`,
      'unknown',
      msg('whatIf.unknownPhase', { phase: wholeSystem, phases: names.join(', ') || '–' }),
    );
  for (const [i, { level, clock }] of targets.entries()) {
    if (!base[level])
      throw invalidField(`${path}/targets/${i}/level`, 'unknown', msg('ticket.noFourthLevel'));
    const own = [base, ...phases.map((phase) => phase.levels)].flatMap((terms) => terms[level]?.clocks ?? []);
    const clocks = [
      ...new Set([...addable, ...own.filter(({ kind }) => kind === 'sla').map(({ name }) => name)]),
    ];
    if (!clocks.includes(clock))
      throw invalidField(
        `${path}/targets/${i}/clock`,
        'unknown',
        msg('whatIf.unknownClock', { clock, level, clocks: clocks.join(', ') }),
      );
  }
};

export const underScenario = <H extends HoursRef, C extends ContractOf<H | Always>>(
  contract: C,
  scenario: Scenario,
): C => {
  const { phases = [] } = contract;
  const widened = phases.find(({ name }) => name === scenario.wholeSystem);
  return {
    ...contract,
    levels: levelsUnder({ ...contract.levels, ...widened?.levels }, scenario),
    phases: widened ? [] : phases.map((phase) => ({ ...phase, levels: levelsUnder(phase.levels, scenario) })),
  };
};

const linesOf = (terms: Partial<Contract['levels']>, modules?: string[]): TargetLine[] =>
  levels.flatMap((level) =>
    (terms[level]?.clocks ?? [])
      .filter(({ kind }) => kind === 'sla')
      .map(({ name, target, hours }) => ({ level, clock: name, target, hours, ...(modules && { modules }) })),
  );

/** The customer's targets under a contract whose phases all apply at once. */
export const targetLines = (
  { levels: base, phases = [] }: Contract,
  tier: 'standard' | 'premium',
): TargetLine[] => {
  const own = phases.filter(({ tiers }) => tiers?.includes(tier) ?? true);
  return [
    ...linesOf({ ...base, ...own.find(({ modules }) => modules === 'all')?.levels }),
    ...own.flatMap(({ modules, levels: terms }) => (modules === 'all' ? [] : linesOf(terms, modules))),
  ];
};
