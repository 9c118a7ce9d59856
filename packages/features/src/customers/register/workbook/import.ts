/** Imports a workbook of customers with their sites, contacts, contracts and payments, in one transaction. */

import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { fieldChanges } from '@perennial/store/customers/register/changes-of';
import { dateOrderOf } from '@perennial/tabular/dates';
import { TableError } from '@perennial/tabular/error';
import { someOf } from '@perennial/tabular/grid';
import { requestConcession } from '../../../contracts/concession/actions/request.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import { checkOwners } from './check-owners.ts';
import { collectFindings } from './findings.ts';
import { groupByCustomer } from './group.ts';
import { settleMergedAmounts } from './merged-amounts.ts';
import type { WorkbookOptions } from './options.ts';
import { planCustomers } from './plan-customers.ts';
import { loadCustomers, startPlanning } from './planning.ts';
import { readRows } from './read.ts';
import { readAsOf } from './read-as-of.ts';
import { readContacts } from './read-contacts.ts';
import { readContracts } from './read-contracts.ts';
import { resolveNames } from './similar-names.ts';

/** One transaction must fit MongoDB's cache and its limit of 60 s. `entries` are contracts and dated payments. */
const limits = { customers: 1_000, entries: 2_000 };

type Options = WorkbookOptions & { dryRun: boolean; reason: string | undefined };

const runImport = async (deps: UseCaseDeps, scope: Scope, bytes: Uint8Array, options: Options) => {
  const { store } = deps;
  const { dryRun, reason } = options;
  const { sheets, notes: ignored, struck, otherAmounts, title, headingAt } = await readRows(bytes, options);
  const findings = collectFindings(headingAt, dryRun);
  for (const cell of options.struck ? [] : struck) findings.ask(cell, msg('workbook.struck'), 'struck');
  if (otherAmounts.length > 0 && !options.otherAmounts)
    findings.ask('', msg('workbook.otherAmounts', { headings: someOf(otherAmounts) }), 'otherAmounts');
  settleMergedAmounts(sheets.flat(), { ...options, ...findings });

  const tooMany = () => new TableError('tooMany', msg('workbook.tooMany', limits));
  // Before the names are compared with each other. A customer may be spelled in two ways.
  if (new Set(sheets.flat().map(({ values }) => values.customer)).size > 2 * limits.customers)
    throw tooMany();
  const known = await loadCustomers(store, scope);
  const names = resolveNames(sheets.flat(), known, options.sameCustomer);
  const groups = groupByCustomer(sheets, findings);
  if (groups.length > limits.customers) throw tooMany();

  const now = deps.now();
  const timeZone = (await store.calendars.list(scope))[0]?.spec.tz ?? defaultTimeZone;
  const dateOrder =
    options.dateOrder ??
    dateOrderOf(
      sheets.flat().flatMap(({ values: { from = '', to = '', paidOn = '' } }) => [from, to, paidOn]),
    );
  const reading = { ...options, ...findings, dateOrder, now, timeZone, today: dateAt(timeZone, now) };
  const entries = groups.map((group) => ({
    ...group,
    contacts: readContacts(group.rows, findings),
    contracts: readContracts(group.rows, reading),
  }));
  const count = entries
    .flatMap(({ contracts }) => contracts)
    .reduce((sum, { rows }) => sum + 1 + rows.filter(({ values }) => values.paidOn).length, 0);
  if (count > limits.entries) throw tooMany();

  const moneyOn = readAsOf(title, sheets.flat(), reading);
  const planning = await startPlanning(store, scope, entries, { ...reading, ...known, ...names, moneyOn });
  const customers = await planCustomers(planning, entries);
  findings.check();
  await checkOwners(planning);
  const { changes, concessions, shown } = planning;
  const approvals: string[] = [];
  if (!dryRun) {
    for (const { contract: id } of concessions) requireReason(reason, msg('reason.contractExists', { id }));
    await store.writeCustomers(scope, changes, reason);
    // These contracts have not changed, so after an interruption the next import asks again.
    for (const concession of concessions) approvals.push(await requestConcession(deps, scope, concession));
  }
  const ofRows = [...changes.customers, ...changes.sites, ...changes.people].flatMap(({ row, old }) =>
    old ? fieldChanges(old, row).map((change) => ({ id: row.id, ...change })) : [],
  );
  const counted = (outcome: string): number => customers.filter((one) => one.outcome === outcome).length;
  return {
    created: counted('created'),
    updated: counted('updated'),
    unchanged: counted('unchanged'),
    customers,
    changes: [...ofRows, ...shown],
    ignored,
    warnings: findings.warnings(),
    approvals,
    ...(dryRun && { dryRun }),
  };
};

/** A vendor's imports run in turn, so a second press finds the first one's result. Across processes, the store refuses it. */
export const workbookImporter = (deps: UseCaseDeps) => {
  const running = new Map<string, Promise<unknown>>();
  return (scope: Scope, bytes: Uint8Array, options: Options): ReturnType<typeof runImport> => {
    const result = Promise.resolve(running.get(scope.tenant)).then(() =>
      runImport(deps, scope, bytes, options),
    );
    running.set(
      scope.tenant,
      Promise.allSettled([result]).then(() => undefined),
    );
    return result;
  };
};
