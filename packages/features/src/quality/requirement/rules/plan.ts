/** Decides what a request changes in a product's requirements, and what it may not. */
import { isDeepStrictEqual } from 'node:util';
import type { FieldFault } from '@perennial/domain/errors';
import { duplicateFaults } from '@perennial/domain/input/pairs';
import { may } from '@perennial/domain/platform/access/policy';
import {
  type RequirementSpec,
  type RequirementTest,
  requirementLimits,
  requirementRisks,
} from '@perennial/domain/quality/requirement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { someOf } from '@perennial/tabular/grid';
import type { RequirementInput } from '../model.ts';
import type { Requirement } from '../records.ts';
import { folded, requirementId } from './key.ts';
import { mergeRequirement, type TestKind } from './merge.ts';

export type KnownModule = { id: string; name: { zh: string; en: string }; aliases: string[] };
export type Known = { modules: KnownModule[]; customers: Set<string>; regulations: Set<string> };

export type Request = {
  product: string;
  requirements: RequirementInput[];
  /** For a key that exists: `add` is refused, `adopt` leaves it alone, and the others update it. */
  mode: 'add' | 'adopt' | 'edit' | 'import';
  /** The kinds of tests that the request lists in full. */
  replaces: readonly TestKind[];
};

export const changeKinds = ['created', 'updated', 'unchanged'] as const;

export type Planned = {
  id: string;
  spec: RequirementSpec;
  old: Requirement | undefined;
  change: (typeof changeKinds)[number];
};

/** The paths of errors start with `/requirements/{index}`. */
export type Plan = { items: Planned[]; errors: FieldFault[]; warnings: Message[] };

export const findModule = (modules: KnownModule[], name: string): string | undefined => {
  const wanted = folded(name);
  const named = modules.filter(({ aliases }) => aliases.includes(wanted));
  return modules.find(({ id }) => id === wanted)?.id ?? (named.length === 1 ? named[0]?.id : undefined);
};

/** Why `spec` cannot come into force beside `active`, if it cannot. */
export const admissionError = (
  { key, customer }: RequirementSpec,
  active: RequirementSpec[],
): Message | undefined => {
  const wanted = key.toLowerCase();
  const rival = active.find((one) => !one.customer !== !customer && one.key.toLowerCase() === wanted);
  if (rival?.customer) return msg('requirement.keyOfCustomer', { key, customer: rival.customer });
  if (rival) return msg('requirement.keyOfProduct', { key });
  const max = customer ? requirementLimits.perCustomer : requirementLimits.perProduct;
  return active.filter((one) => one.customer === customer).length < max
    ? undefined
    : msg('requirement.tooMany', { max });
};

/** A probe is code that runs at sites, so it needs the same permission as a product file. */
const writableKinds = (scope: Scope): TestKind[] => {
  if (scope.customer !== undefined) return ['manual'];
  return may(scope, 'product.write') ? ['manual', 'junit', 'probe'] : ['manual', 'junit'];
};

const fault = (path: string, code: string, message: Message): FieldFault => ({ path, code, ...message });

function* errorsOf(
  scope: Scope,
  given: RequirementInput,
  { spec, old }: Planned,
  known: Known,
): Generator<FieldFault> {
  const { key, customer, regulation, tests } = spec;
  const isStaff = scope.customer === undefined;
  if (customer && !known.customers.has(customer))
    yield fault(
      '/customer',
      'unknown',
      msg('register.unknownReference', { id: customer, register: 'customers' }),
    );
  if (regulation && regulation !== old?.spec.regulation && !known.regulations.has(regulation))
    yield fault('/regulation', 'unknown', msg('requirement.unknownRegulation', { id: regulation }));
  for (const [i, test] of (given.tests ?? []).entries())
    if (
      !writableKinds(scope).includes(test.kind) &&
      !old?.spec.tests.some((one) => isDeepStrictEqual(one, test))
    )
      yield fault(
        `/tests/${i}`,
        'forbidden',
        msg(isStaff ? 'requirement.probeRole' : 'requirement.manualOnly'),
      );
  if (
    isStaff &&
    old?.customer &&
    requirementRisks.indexOf(spec.risk) > requirementRisks.indexOf(old.spec.risk)
  )
    yield fault('/risk', 'forbidden', msg('requirement.customerDecides', { key }));
  if (tests.length > requirementLimits.tests)
    yield fault('/tests', 'too_big', msg('input.maxItems', { max: requirementLimits.tests }));
  yield* duplicateFaults(
    tests.map(({ id }) => id),
    () => '/tests',
    (name) => msg('input.duplicate', { name }),
  );
}

type Warning =
  | 'unknownModules'
  | 'withoutTests'
  | 'assumedWrites'
  | 'keptProbes'
  | 'changedProbes'
  | 'removedTests'
  | 'stayRetired'
  | 'notInFile';

/** What an import does to stored tests, which the file itself does not show. */
const testWarnings = ({ spec, old }: Planned, kept: RequirementTest[]): [Warning, string][] =>
  (old?.spec.tests ?? []).flatMap((test): [Warning, string][] => {
    const name = `${spec.key} (${test.id})`;
    const next = spec.tests.find(({ id }) => id === test.id);
    if (!next) return [['removedTests', name]];
    if (test.kind !== 'probe') return [];
    if (kept.includes(test)) return [['keptProbes', name]];
    return isDeepStrictEqual(next, test) ? [] : [['changedProbes', name]];
  });

const summarize = (warnings: [Warning, string][]): Message[] =>
  [...Map.groupBy(warnings, ([code]) => code)].map(([code, some]) =>
    msg(`requirement.${code}`, { names: someOf([...new Set(some.map(([, name]) => name))]) }),
  );

/** `stored`: all requirements of the product, of every customer. */
export const planChanges = (scope: Scope, request: Request, stored: Requirement[], known: Known): Plan => {
  const { product, mode } = request;
  const byId = new Map(stored.map((one) => [one.id, one]));
  const active = stored.flatMap(({ spec, retired }) => (retired ? [] : spec));
  const replaces = request.replaces.filter((kind) => writableKinds(scope).includes(kind));
  const seen = new Set<string>();
  const errors: FieldFault[] = [];
  const warnings: [Warning, string][] = [];
  const items = request.requirements.map((written, i): Planned => {
    const module = findModule(known.modules, written.module);
    const given = {
      ...written,
      customer: scope.customer ?? written.customer,
      module: module ?? written.module,
    };
    const { key } = given;
    const id = requirementId(product, given);
    const old = byId.get(id);
    const refuse = (one: FieldFault) => errors.push({ ...one, path: `/requirements/${i}${one.path}` });
    if (seen.has(id)) refuse(fault('/key', 'duplicate', msg('input.duplicate', { name: key })));
    seen.add(id);
    if (written.customer && written.customer !== given.customer)
      refuse(fault('/customer', 'forbidden', msg('requirement.ownOnly')));
    if (old?.retired && (mode === 'add' || mode === 'edit'))
      refuse(fault('/key', 'retired', msg('requirement.retired', { key })));
    if (old?.retired) warnings.push(['stayRetired', key]);
    if (old && (old.retired || mode === 'adopt')) return { id, spec: old.spec, old, change: 'unchanged' };

    const { spec, keptTests, assumesWrites } = mergeRequirement(given, old?.spec, replaces);
    const change = !old ? 'created' : isDeepStrictEqual(spec, old.spec) ? 'unchanged' : 'updated';
    const item: Planned = { id, spec, old, change };
    if (mode === 'add' && change === 'updated')
      refuse(fault('/key', 'duplicate', msg('requirement.exists', { key })));
    if (!old) {
      const refusal = admissionError(spec, active);
      if (refusal) refuse(fault('/key', 'conflict', refusal));
      active.push(spec);
    }
    for (const one of errorsOf(scope, given, item, known)) refuse(one);
    if (!module) warnings.push(['unknownModules', spec.module]);
    if (spec.tests.length === 0) warnings.push(['withoutTests', key]);
    if (assumesWrites) warnings.push(['assumedWrites', key]);
    if (mode === 'import') warnings.push(...testWarnings(item, keptTests));
    return item;
  });
  const owners = new Set(items.map(({ spec }) => spec.customer));
  for (const { id, customer, spec, retired } of stored)
    if (mode === 'import' && !retired && !seen.has(id) && owners.has(customer))
      warnings.push(['notInFile', spec.key]);
  return { items, errors, warnings: summarize(warnings) };
};
