import { capped, fact, superseded, timeText } from '@perennial/feature-kit/gate/facts';
import { explain } from '@perennial/messages/delivery/explain';
import { label } from '@perennial/messages/labels';
import { evidenceIn, type Text } from '@perennial/messages/message';
import { fromField } from '@perennial/messages/plain';
import { findingIn } from '@perennial/messages/stored/finding';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Describe } from '../../../../gate.ts';
import { nameOf } from '../../../people/actions/name-of.ts';
import { reconciliationFacts } from './reconciliation.ts';

export const describeMigration: Describe = async (store, scope, { no, subject, gate }) => {
  const run = await store.migrations.get(scope, subject.id);
  if (!run) return undefined;
  const { tables, rehearsals, approvals, planHash, rollback, blockers } = run;
  const stored = await store.migrations.plan(run.tenant, planHash);
  const site = await registeredName(store, scope, 'sites', run.site);
  const document = await store.migrationReports.read(scope, run.no);
  const reconciled = await reconciliationFacts(store, scope, { no, gate }, document?.report);
  const {
    tables: verified = [],
    invariants = [],
    smoke = [],
  } = (gate === 'load' ? undefined : document?.report?.verification) ?? {};
  const checks = [
    ...verified.flatMap(({ name, checks }) =>
      checks.map((check) => ({ ...check, id: `${name} ${check.id}` })),
    ),
    ...invariants,
    ...smoke,
  ];
  const notPassed = checks.filter(({ verdict }) => verdict !== 'passed');
  const risks = await Promise.all(
    run.risks.map(async (risk) => ({
      ...risk,
      name: await nameOf(store, scope, risk.by),
      signatures: (await store.approvals.get(scope, risk.signedBy))?.signatures ?? [],
    })),
  );
  const sum = (count: 'written' | 'quarantined'): number => tables.reduce((n, table) => n + table[count], 0);
  return (d, locale) => {
    const inWords = (text: Text): string => explain(d, findingIn(locale, text, 'console'));
    const titleOf = (finding?: string): string | undefined =>
      stored?.plan.verify.invariants?.find(({ id }) => `L3.${id}` === finding)?.title[
        locale === 'en' ? 'en' : 'zh'
      ];
    return [
      ...(approvals.some((one) => one.no === no && one.planHash !== planHash) ? superseded(d) : []),
      ...fact(d('basis.sites'), site),
      ...reconciled(d, locale),
      ...fact(
        d('basis.rows'),
        d('basis.rowCounts', {
          tables: tables.length,
          written: sum('written').toLocaleString(locale),
          quarantined: sum('quarantined').toLocaleString(locale),
        }),
      ),
      ...fact(d('basis.reason'), gate === 'rollback-late' && rollback?.reason),
      ...fact(
        d('basis.blockers'),
        ...capped(
          d,
          blockers.map(({ table, finding, ...blocker }) =>
            [table, titleOf(finding), inWords(fromField('reason', blocker))].filter(Boolean).join(' · '),
          ),
        ),
      ),
      ...fact(
        d('basis.rehearsals'),
        rehearsals.length === 0 && d('basis.noRehearsal'),
        ...rehearsals.map(({ number, rows, verdict }) =>
          verdict
            ? `${d('basis.rehearsal', { number, rows: rows.toLocaleString(locale) })} · ${label(locale, 'verdict', verdict)}`
            : d('basis.rehearsalUnfinished', { number }),
        ),
      ),
      ...risks.flatMap(({ table, finding, evidence, name, at, signatures }) =>
        fact(
          d('risk.title'),
          titleOf(finding) ?? table ?? finding,
          inWords({ message: evidence }),
          d('risk.acceptedBy', { name, time: timeText(at) }),
          ...signatures
            .filter((signature) => !signature.void)
            .map(({ by, role, at: signedAt, reason = d('risk.noReason') }) =>
              d('risk.signedBy', {
                name: by.name,
                role: label(locale, 'role', role),
                time: timeText(signedAt),
                reason,
              }),
            ),
        ),
      ),
      ...fact(
        d('basis.checks'),
        checks.length > 0 &&
          d('basis.checkCounts', { passed: checks.length - notPassed.length, total: checks.length }),
        ...capped(
          d,
          notPassed.map(
            ({ id, verdict, ...check }) =>
              `${id} · ${label(locale, 'verdict', verdict)} · ${inWords(evidenceIn(check))}`,
          ),
        ),
      ),
    ];
  };
};
