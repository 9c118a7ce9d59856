import { type Message, msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { duplicateFaults } from '../../../input/pairs.ts';
import { itemsOf, memberOf, type Salvaged, salvage } from '../../../input/salvage.ts';
import { addDays } from '../../../time/dates.ts';
import { levelFaults } from '../level/check.ts';
import { phaseFile, tiers } from './schema.ts';

const fields = phaseFile.partial();
type ReadPhase = Salvaged<ReturnType<typeof fields.parse>>['fields'];
type Span = { from: string; to: string };

/** The dates of a phase or contract, once both are sound and in order. */
const spanOf = ({ from, to }: { from?: string; to?: string } = {}): Span | undefined =>
  from !== undefined && to !== undefined && from <= to ? { from, to } : undefined;

const dateFaults = ({ from, to }: ReadPhase, path: string, contract: Span | undefined): FieldFault[] => {
  if (from !== undefined && to !== undefined && to < from)
    return [{ path: `${path}/to`, code: 'order', ...msg('input.notBeforeFrom') }];
  if (!contract) return [];
  const runs = msg('contract.dateOutside', { from: contract.from, to: contract.to });
  const outside = (date: string | undefined) =>
    date !== undefined && (date < contract.from || date > contract.to);
  return [
    ...(outside(from) ? [{ path: `${path}/from`, code: 'outside', ...runs }] : []),
    ...(outside(to) ? [{ path: `${path}/to`, code: 'outside', ...runs }] : []),
  ];
};

const sharedModules = (a: ReadPhase['modules'], b: ReadPhase['modules']): (string | Message)[] => {
  if (a === undefined || b === undefined) return [];
  if (a === 'all') return b === 'all' ? [msg('contract.allModules')] : b;
  return b === 'all' ? a : a.filter((module) => b.includes(module));
};

/** Names two phases that both claim a module of a tier on the same day: which promise holds must never be a guess. */
const overlap = (a: ReadPhase, b: ReadPhase, path: string): FieldFault[] => {
  const [first, second] = [spanOf(a), spanOf(b)];
  if (!first || !second || first.to < second.from || second.to < first.from) return [];
  const modules = sharedModules(a.modules, b.modules);
  const shared = tiers.filter((t) => (a.tiers ?? tiers).includes(t) && (b.tiers ?? tiers).includes(t));
  if (modules.length === 0 || shared.length === 0) return [];
  const [early, late] = first.from <= second.from ? [a, second] : [b, first];
  const [until = late.to] = [first.to, second.to].sort();
  const remedy =
    first.from === second.from
      ? msg('contract.separatePhases')
      : msg('contract.endPhase', { name: early.name ?? '', date: addDays(late.from, -1) });

  const message = msg('contract.phasesOverlap', {
    a: a.name ?? '',
    b: b.name ?? '',
    from: late.from,
    until,
    modules,
    tiers: shared,
    remedy,
  });
  return [{ path, code: 'overlap', ...message }];
};

/** Rules across phases; `contract` are the dates of the contract where they are sound. */
export const phaseFaults = (value: unknown, contract: { from?: string; to?: string }): FieldFault[] => {
  const raw = itemsOf(value);
  const phases = raw.map((phase) => salvage(fields, phase)?.fields ?? {});
  const path = (i: number) => `/phases/${i}`;
  return [
    ...duplicateFaults(
      phases.map((phase) => phase.name),
      (i) => `${path(i)}/name`,
      (name) => msg('contract.duplicatePhase', { name }),
    ),
    ...phases.flatMap((phase, i) => dateFaults(phase, path(i), spanOf(contract))),
    ...phases.flatMap((b, j) => phases.slice(0, j).flatMap((a) => overlap(a, b, `${path(j)}/from`))),
    ...raw.flatMap((phase, i) => levelFaults(memberOf(phase, 'levels'), `${path(i)}/levels`)),
  ];
};
