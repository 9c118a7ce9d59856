/** Resolves the roles and references in rows to their codes, and finds those that nothing would match. */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { halfWidth } from '@perennial/domain/input/half-width';
import { suggest } from '@perennial/domain/input/nearest';
import { memberOf, membersOf } from '@perennial/domain/input/salvage';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { rowsIn } from '../../../platform/record/register-rows.ts';
import type { Store } from '../../../store.ts';
import { type At, maxFaults } from './check-rows.ts';
import { roleVocabulary, termOf, type Vocabulary, vocabularyOf } from './vocabulary.ts';

type Target = RegisterName | 'roles';

/** `*` is every item of a list or member of an object. */
const codedFields: Record<RegisterName, Record<string, Target>> = {
  'customers': {},
  'sites': { 'customer': 'customers', 'modules/*': 'modules', 'accountManager': 'people' },
  'modules': { 'ownerGroup': 'groups', 'groupByClass/*': 'groups' },
  'interfaces': { site: 'sites' },
  'changes': { site: 'sites', module: 'modules' },
  'groups': { 'lead': 'people', 'members/*': 'people' },
  'people': { 'roles/*': 'roles', 'manager': 'people', 'groups/*': 'groups', 'customer': 'customers' },
  'rotas': { 'people/*': 'people', 'groups/*': 'groups', 'swaps/*/person': 'people' },
  'webhooks': { customer: 'customers' },
  'freezes': { customer: 'customers', site: 'sites' },
  'synonyms': {},
  'alert-severities': {},
  'version-plans': { customer: 'customers', site: 'sites' },
};

/** Returns a copy of `value` in which `replace` has been applied to each text at `path`. */
const mapAt = (
  value: unknown,
  path: readonly string[],
  at: string,
  replace: (text: string, at: string) => string,
): unknown => {
  const [step, ...rest] = path;
  if (step === undefined) return typeof value === 'string' ? replace(value, at) : value;
  if (Array.isArray(value))
    return step === '*' ? value.map((item, i) => mapAt(item, rest, `${at}/${i}`, replace)) : value;
  const members = membersOf(value);
  if (members.length === 0) return value;
  return Object.fromEntries(
    members.map(([key, inner]) => [
      key,
      step === '*' || step === key ? mapAt(inner, rest, `${at}/${key}`, replace) : inner,
    ]),
  );
};

const textsAt = (value: unknown, path: readonly string[]): string[] => {
  const texts: string[] = [];
  mapAt(value, path, '', (text) => {
    texts.push(text);
    return text;
  });
  return texts;
};

const faultOf = (path: string, text: string, target: Target, { codes, find }: Vocabulary): FieldFault => {
  const matches = find(text).slice(0, 10).join(', ');
  if (matches !== '')
    return {
      path,
      code: 'ambiguous',
      ...msg('register.ambiguous', { text, register: target, ids: matches }),
    };
  return {
    path,
    code: 'unknown',
    ...(target === 'roles'
      ? msg('register.unknownRole', { text, roles: codes })
      : msg('register.unknownCode', {
          text,
          register: target,
          hint: codes.length > 1_000 ? '' : suggest(text, codes),
        })),
  };
};

/** A sheet's codes are read in lower case, but a product's may have capitals. */
const withInstalledProducts = async (
  store: Pick<Store, 'registers'>,
  scope: Scope,
  plans: readonly unknown[],
): Promise<unknown[]> => {
  const sites = await rowsIn(store, scope, 'sites');
  const installed = [...new Set(textsAt(sites, ['*', 'installed', '*', 'product']))];
  const spellingOf = (text: string): string =>
    installed.includes(text) ? text : (installed.find((one) => one.toLowerCase() === text) ?? text);
  return plans.map((plan) => mapAt(plan, ['product'], '', spellingOf));
};

export type CodeOptions = {
  rows: readonly unknown[];
  at: At;
  /** Unknown codes become warnings. The store still refuses a missing customer, site or owner group. */
  allowUnknown: boolean;
  /** A code that a stored row has already is not this request's fault. */
  stored?: ReadonlyMap<string, unknown>;
};

export const resolveCodes = async (
  store: Pick<Store, 'registers' | 'contracts'>,
  scope: Scope,
  register: RegisterName,
  { rows: given, at, allowUnknown, stored }: CodeOptions,
): Promise<{ rows: readonly unknown[]; faults: FieldFault[]; warnings: FieldFault[] }> => {
  let rows = register === 'version-plans' ? await withInstalledProducts(store, scope, given) : given;
  const faults: FieldFault[] = [];
  const warnings: FieldFault[] = [];
  for (const [field, target] of Object.entries(codedFields[register])) {
    const path = field.split('/');
    const used = [...new Set(rows.flatMap((row) => textsAt(row, path)))];
    if (used.length === 0) continue;
    // The usual case, in which every text is an id, needs no list of the whole register.
    if (target !== 'roles' && (await store.registers.getMany(scope, target, used)).size === used.length)
      continue;
    const existing = target === 'roles' ? [] : await rowsIn(store, scope, target);
    const vocabulary =
      target === 'roles'
        ? await roleVocabulary(store, scope)
        : vocabularyOf([...existing, ...(target === register ? rows : [])].map(termOf));
    // People and groups name each other, so a new vendor, with its one starter row of each, must import one of them first.
    const isSetup =
      (target === 'groups' || (target === 'people' && register === 'groups')) && existing.length <= 1;
    const found = allowUnknown || isSetup ? warnings : faults;
    rows = rows.map((row, i) =>
      mapAt(row, path, at(i), (text, place) => {
        const [code, other] = vocabulary.find(text);
        if (code !== undefined && other === undefined) return code;
        if (textsAt(stored?.get(String(memberOf(row, 'id'))), path).includes(text)) return text;
        if (found.length < maxFaults) found.push(faultOf(place, text, target, vocabulary));
        return target === 'roles' ? text : halfWidth(text).toLowerCase();
      }),
    );
  }
  return { rows, faults, warnings };
};
