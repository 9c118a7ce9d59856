/** Imports a file into a register. One invalid row refuses the whole file. */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import type { FieldFault } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import type { Scope } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { rowsIn } from '../../../platform/record/register-rows.ts';
import type { Store } from '../../../store.ts';
import type { Callable } from './callable.ts';
import { checkRows } from './check-rows.ts';
import { resolveCodes } from './codes.ts';
import { columnsOf } from './columns.ts';
import type { ImportFile } from './import-file.ts';
import { mergeRow } from './merge.ts';
import { termOf, vocabularyOf } from './vocabulary.ts';

type Stores = Pick<Store, 'registers' | 'contracts' | 'calendars'>;

export type ImportOptions = {
  dryRun: boolean;
  /** Fields that the file lacks are reset instead of kept. */
  replace: boolean;
  allowUnknown: boolean;
  reason: string | undefined;
  open: Callable;
};

/** Returns the zone of a site given by id or name, or else the vendor's. */
const zoneFinder = async (store: Stores, scope: Scope, register: RegisterName) => {
  const sites = columnsOf(register).has('site') ? await rowsIn(store, scope, 'sites') : [];
  const { find } = vocabularyOf(sites.map(termOf));
  const zones = new Map(sites.map(({ id, timeZone }) => [id, timeZone]));
  const vendorZone = (await store.calendars.list(scope))[0]?.spec.tz ?? defaultTimeZone;
  return (site: unknown): string =>
    zones.get((typeof site === 'string' && find(site)[0]) || '') ?? vendorZone;
};

export const importFile = async (
  store: Stores,
  scope: Scope,
  register: RegisterName,
  { rows: given, at, ignored, locate }: ImportFile,
  { dryRun, replace, allowUnknown, reason, open }: ImportOptions,
) => {
  const stored = await store.registers.getMany(
    scope,
    register,
    given.flatMap(({ id }) => id ?? []),
  );
  const zoneOf = await zoneFinder(store, scope, register);
  const cellFaults: FieldFault[] = [];
  const merged = given.map(({ id, site, patch }, i) => {
    const old = id === undefined ? undefined : stored.get(id);
    const kept = replace ? undefined : old;
    const fields = patch(old, zoneOf(site ?? memberOf(kept, 'site')), (field, fault) =>
      cellFaults.push({ path: `${at(i)}/${field.replace('.', '/')}`, ...fault }),
    );
    return mergeRow(register, kept, fields);
  });
  const { rows, faults, warnings } = await resolveCodes(store, scope, register, {
    rows: merged,
    at,
    allowUnknown,
    stored,
  });
  const parsed = await checkRows(store, scope, register, {
    rows,
    at,
    open,
    locate,
    faults: [...cellFaults, ...faults],
  });
  return {
    ...(await store.registers.import(scope, register, parsed, {
      reason,
      dryRun,
      ...(replace ? {} : { basedOn: stored }),
    })),
    ...(ignored.length === 0 ? {} : { ignored }),
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(dryRun ? { dryRun } : {}),
  };
};
