/** A year's version plan, monthly health checks, drills, and a customization. */

import { dayOf } from '@perennial/domain/contracts/calendar/dates';
import { policies } from '@perennial/domain/platform/approval/policies';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { addDays, addMonths, dateAt, instantOn } from '@perennial/domain/time/dates';
import { drawOf as drawOfCustomization } from '@perennial/features/delivery/customization/actions/follow';
import { drillSettings } from '@perennial/features/prevention/backup-policy/model';
import type { Drill } from '@perennial/features/prevention/drill/records';
import { type DrillStep, resultOf } from '@perennial/features/prevention/drill/rules';
import { reportApproval } from '@perennial/features/prevention/drill/rules/approvals';
import { stepsOf } from '@perennial/features/prevention/drill/rules/checks';
import { drawOf } from '@perennial/features/prevention/health-check/actions/open';
import { healthCheckSubject, type SiteResult } from '@perennial/features/prevention/health-check/rules';
import { defaultPlan } from '@perennial/features/prevention/health-check/rules/checklist';
import { reportText } from '@perennial/features/prevention/health-check/rules/report';
import { endOf, startOf } from '@perennial/store/contracts/contract/effective';
import type { Past, YearSeed } from './past.ts';

const sites = { 'acme-shanghai': 'Acme 上海工厂', 'acme-suzhou': 'Acme 苏州仓库' };
const customerName = 'Acme 医疗器械';

/** The parts of an approval that say what it is. */
export const described = (no: string) => ({
  title: `${customerName} · ${no}`,
  statement: { 'zh-CN': `演示历史：${no}`, 'en': `Demo history: ${no}` },
  summary: 'statement' as const,
  author: { id: 'perennial', name: 'Perennial' },
});

export const dayIn = ({ contract }: Past, date: string): number =>
  (dayOf(date) ?? 0) - (dayOf(contract.from) ?? 0);

const resultsOf = (month: number, checkedAt: number): SiteResult[] =>
  Object.entries(sites).map(([site, name], i) => {
    const slowMs = month === 4 && i === 0 ? 1_840 : 310 + 23 * month;
    const items: SiteResult['items'] = [
      {
        id: 'response-time',
        outcome: 'passed',
        value: 420 + 35 * i + 6 * month,
        max: 2_000,
        unit: 'ms',
        evidence: [],
      },
      {
        id: 'slow-queries',
        outcome: slowMs > 1_000 ? 'failed' : 'passed',
        value: slowMs,
        max: 1_000,
        unit: 'ms',
        evidence: [],
      },
      { id: 'backup-age', outcome: 'passed', value: 4, max: 24, unit: 'h', evidence: [] },
    ];
    return { site, name, checkedAt, items };
  });

const healthChecks: YearSeed = async (past) => {
  const { store, scope, contract, on, sign } = past;
  const { id, customer, timeZone } = contract;
  const since = startOf(contract);
  await store.healthCheckPlans.create(scope, {
    ...defaultPlan,
    id,
    customer,
    timeZone,
    since,
    missed: [],
    openedAt: since,
  });
  // The default plan runs on the first of each month.
  const firstCheck = addMonths(`${addDays(contract.from, -1).slice(0, 7)}-01`, 1);
  for (let month = 0; month < 12; month += 1) {
    const date = addMonths(firstCheck, month);
    const openedAt = instantOn(timeZone, date, defaultPlan.hour);
    await on(dayIn(past, date), async (at) => {
      const check = await store.healthChecks.create(
        scope,
        {
          contract: id,
          customer,
          customerName,
          timeZone,
          key: `due/${openedAt}`,
          openedAt,
          actions: [],
          state: 'awaitingSignature',
          from: instantOn(timeZone, addMonths(date, -1)),
          sites: Object.keys(sites),
          checklist: [],
          results: resultsOf(month, openedAt),
        },
        'opened',
        (session, record) => store.draws.settle(session, drawOf(record), true),
      );
      const { tenant, no } = check;
      const hash = textHash(reportText(check));
      const { no: approval, signatures } = await sign({
        tenant,
        customer,
        ...described(no),
        subject: { type: healthCheckSubject, id: no },
        gate: 'report',
        policy: policies.engineer,
        record: { type: 'health-check', id: no, version: 1, hash },
      });
      const signature = { id: signatures[0]?.id ?? '', name: signatures[0]?.by.name ?? '', at };
      await store.healthChecks.update(scope, no, (old) => ({
        record: { ...old, state: 'sent', sentTo: customer, hash, approval, signature },
        action: 'sent',
      }));
    });
  }
};

const drill = async ({ store, scope, contract, sign }: Past, openedAt: number): Promise<void> => {
  const { restore: _none, ...settings } = drillSettings
    .required({ binaries: true, database: true, heartbeat: true, checks: true })
    .parse({
      scratch: '/srv/drill',
      binaries: '/usr/lib/postgresql/16/bin',
      database: 'erp',
      heartbeat: { query: 'SELECT max(at) FROM heartbeat', every: '1m' },
      checks: [{ id: 'lots', name: '批次明细与余额一致', query: 'SELECT count(*) > 0 FROM lot' }],
    });
  const plan = { ...settings, stanza: 'erp', compares: {}, timeZone: contract.timeZone };
  const targets = {
    rpo: { ms: 900_000, source: 'policy' },
    rto: { ms: 14_400_000, source: 'policy' },
  } as const;
  const facts = {
    declared: `${openedAt}`,
    heartbeat: `${openedAt - 52_000}`,
    repository: 'read-only',
    comparison: 'complete',
  };
  const steps = stepsOf(plan).map(
    (step, i): DrillStep => ({
      ...step,
      outcome: 'passed',
      facts,
      detail: '',
      startedAt: openedAt + i * 420_000,
      endedAt: openedAt + (i + 1) * 420_000,
    }),
  );
  const ended = {
    steps,
    result: resultOf(steps, steps, targets),
    endedAt: steps.at(-1)?.endedAt ?? openedAt,
  };
  const head = {
    customer: contract.customer,
    site: 'acme-shanghai',
    siteName: sites['acme-shanghai'],
    openedBy: 'wu-tao',
    plan,
    targets,
  };
  const { no, tenant } = await store.drills.create(scope, {
    ...head,
    ...ended,
    openedAt,
    state: ended.result.outcome,
  });
  const text = canonicalText({ no, ...head, ...ended });
  const report = { text, hash: textHash(text) };
  const draw = { tenant, no, openedAt, customer: head.customer, metered: true } as const;
  const stored = await store.drills.update(
    scope,
    no,
    (old): { record: Drill; action: string } => ({ record: { ...old, report }, action: 'ended' }),
    (session) => store.draws.settle(session, { ...draw, work: { service: 'security', kind: 'drill' } }, true),
  );
  if (stored) await sign({ ...reportApproval(stored, report.hash), ...described(no) });
};

const customization = async ({ store, scope, contract }: Past, at: number): Promise<void> => {
  const submitted = { hours: 16, by: { id: 'zhou-na', name: '周娜' }, at };
  await store.customizations.create(
    scope,
    {
      customer: contract.customer,
      site: 'acme-shanghai',
      state: 'accepted',
      openedBy: 'wang-fang',
      title: '出库标签增加 UDI 二维码',
      description: '出库标签同时打印 DI 和 PI。',
      openedAt: at,
      acceptedAt: at,
      estimate: {
        ...submitted,
        note: '修改标签模板和打印服务',
        product: 'erp',
        dueOn: dateAt(contract.timeZone, at),
        draw: `demo.${at}`,
      },
      delivery: { ...submitted, note: '已在两条包装线上验证' },
    },
    'accepted',
    (session, record) => store.draws.settle(session, drawOfCustomization(record), true),
  );
};

export const seedPrevention: YearSeed = async (past) => {
  const { store, scope, contract, on } = past;
  await on(14, () => {
    const entry = {
      id: `${contract.id}-erp-8-3`,
      customer: contract.customer,
      product: 'erp',
      version: '8.3.0',
    };
    return store.registers.put(
      scope,
      'version-plans',
      [{ ...entry, on: addMonths(contract.from, 2) }],
      'demo history',
    );
  });
  await healthChecks(past);
  await on(40, (at) => customization(past, at));
  // In a year that is played from its start, the first is ten days late, which shows an escalation.
  const isOver = past.until > endOf(contract);
  for (const day of [isOver ? 190 : 82, 320]) await on(day, (at) => drill(past, at - 3_600_000));
};
