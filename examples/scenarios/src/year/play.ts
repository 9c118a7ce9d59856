/** Runs the year's workflow over its history with skipped time, and says what it does. */

import type { Scene } from '@perennial/devstack/demo/year/annual-review';
import { firstYearOf, markAsDemo } from '@perennial/devstack/demo/year/mark';
import type { Past } from '@perennial/devstack/demo/year/past';
import type { Ready } from '@perennial/devstack/ready';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { dateAt } from '@perennial/domain/time/dates';
import {
  type YearDelivery,
  yearDelivery,
} from '@perennial/features/customers/contract-year/queries/delivered';
import type { Obligation } from '@perennial/features/customers/contract-year/rules';
import { say } from '@perennial/legacy-erp/demo/program';
import { promisedText, usedText, yearMessages } from '@perennial/messages/customers/contract-year';
import { label } from '@perennial/messages/labels';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { playYears } from '@perennial/worker/testing/play-year';

const t = yearMessages('en');

const deliveryOf = async (past: Past): Promise<YearDelivery> => {
  const { id } = firstYearOf(past);
  const delivery = await yearDelivery(past.store, past.scope, id, past.until);
  if (!delivery) throw new Error(`The demo has no contract year ${id}`);
  return delivery;
};

const newsOf = (
  old: Obligation,
  { state, late, evidence, escalatedAt, notifiedUntil, owner }: Obligation,
) => {
  if (state !== old.state) return evidence ? `${late ? 'done late' : 'done'}: ${evidence.title.en}` : state;
  if (escalatedAt !== old.escalatedAt) return 'escalated';
  return notifiedUntil === old.notifiedUntil ? undefined : `${owner} is reminded`;
};

export const playYear = async (ready: Ready, past: Past, scenes: readonly Scene[]): Promise<void> => {
  const { store, scope, contract } = past;
  const waiting = scenes.map(({ day, play }) => ({
    play,
    at: startOf(contract) + day * dayMs + 10 * 3_600_000,
  }));
  const job = firstYearOf(past);
  const evidence = (await deliveryOf(past)).services.flatMap((one) =>
    one.evidence.filter(({ kind }) => kind),
  );
  // The activity's retry would hide a scene's error.
  const failures: unknown[] = [];
  let before: Obligation[] | undefined;
  const [runs = []] = await playYears({
    temporal: { address: ready.temporal, namespace: ready.namespace },
    consoleUrl: ready.console,
    jobs: [job],
    from: startOf(contract),
    wakeAt: [...evidence, ...waiting].map(({ at }) => at).sort((a, b) => a - b),
    around: (_, at, step) =>
      past.at(at, async () => {
        if (!before) await markAsDemo(past);
        while (waiting[0] && waiting[0].at <= at)
          await waiting
            .shift()
            ?.play()
            .catch((error: unknown) => failures.push(error));
        const progress = await step(store);
        const { obligations = [] } = (await store.contractYears.get(scope, job.id)) ?? {};
        const date = dateAt(contract.timeZone, at);
        if (!before) say(`${date}  The contract's clauses become ${obligations.length} obligations`);
        for (const one of obligations) {
          const old = before?.find(({ id }) => id === one.id);
          const news = old && newsOf(old, one);
          if (news) say(`${date}  ${t(`kind.${one.kind}`)}, due ${one.dueOn}: ${news}`);
        }
        before = obligations;
        return progress;
      }),
  });
  if (failures.length > 0) throw failures[0];
  const path = `namespaces/${ready.namespace}/workflows/${encodeURIComponent(`contract-year/${job.tenant}/${job.id}`)}`;
  say(`The year is closed after ${runs.join(' + ')} history events: ${ready.temporalUi}/${path}`);
};

export const showServices = async (past: Past): Promise<void> => {
  const line = (name: string, ...cells: (string | number)[]): void =>
    say(name.padEnd(32) + cells.map((cell) => `${cell}`.padStart(12)).join(''));
  line('', t('promised'), t('used'), t('evidence'));
  for (const one of (await deliveryOf(past)).services)
    line(label('en', 'service', one.service), promisedText(t, one), usedText(t, one), one.evidence.length);
};
