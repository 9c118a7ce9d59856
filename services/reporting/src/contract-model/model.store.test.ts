/** Every report of generated contracts, against an independent model. */
import { systemActor } from '@perennial/domain/scope/rules';
import { yearDelivery } from '@perennial/features/customers/contract-year/queries/delivered';
import { openStore } from '@perennial/features/open-store';
import { sized } from '@perennial/testkit/env';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { loadSlaReport } from '../sla/load-report.ts';
import { midnightOf, modelOf, shift, sum } from './testing/model.ts';
import { registers, stepsOf } from './testing/play.ts';
import { scenarioOf } from './testing/scenario.ts';

let now = 0;
let store: ReturnType<typeof openStore>;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const nameOf = ({ from, to }) => `${from}..${to}`;
const calendarName = ({ from }) => `${from.slice(0, 4)}-Q${Math.ceil(from.slice(5, 7) / 3)}`;
const decided = (rows) => ({ due: sum(rows.map(({ due }) => due)), met: sum(rows.map(({ met }) => met)) });
const totals = (model, range, fields) =>
  Object.fromEntries(fields.map((field) => [field, model.total(field, range)]));
const figure = (figures, name) => figures.find(({ metric }) => metric === name);

describe.each(Array.from({ length: sized(7, 60) }, (_, i) => i))('scenario %i', (index) => {
  const scope = { tenant: `vendor-${index}`, actor: systemActor, requestId: 'model' };
  const scenario = scenarioOf(index);
  const models = scenario.contracts.map((contract) => ({ id: contract.id, ...modelOf(scenario, contract) }));
  const years = models.flatMap((model) =>
    model.years.map((year) => ({ model, year, id: `${model.id}.${year.from.slice(0, 4)}` })),
  );
  const read = (contract, period) => store.quarterlyReports.read(scope, { contract, period });
  const atClose = [];

  beforeAll(async () => {
    for (const name of ['customers', 'sites'])
      await store.registers.put(scope, name, registers[name], 'test');
    const closings = models.flatMap(({ id, quarters }) =>
      quarters.map((quarter) => ({
        at: midnightOf(shift(quarter.to, 1), scenario.timeZone),
        run: async () => atClose.push({ id, quarter, text: (await read(id, nameOf(quarter))).text }),
      })),
    );
    for (const { at, run } of [...stepsOf(store, scope, scenario), ...closings].sort((a, b) => a.at - b.at)) {
      now = at;
      await run();
    }
    now += 400 * 86_400_000;
  });

  test('a closed quarter reads as it did on the day it closed', async () => {
    for (const { id, quarter, text } of atClose)
      expect(JSON.parse((await read(id, nameOf(quarter))).text)).toEqual(JSON.parse(text));
  });

  test.each([
    ['quarters', nameOf],
    ['calendarQuarters', calendarName],
  ])('the reports of its %s agree with the model, and add up to the term', async (kind, name) => {
    const fields = ['due', 'met', 'credits', 'worth', 'fee'];
    for (const model of models) {
      const reported = [];
      for (const quarter of model[kind]) {
        const period = name(quarter);
        const { report } = await read(model.id, period);
        const credits = figure(report.figures, 'service-credits').value;
        reported.push({
          ...decided(report.attainment),
          credits,
          worth: report.worth.total,
          fee: report.worth.fee,
        });
        expect(reported.at(-1), period).toEqual(totals(model, quarter, fields));
        const sla = await loadSlaReport(store, scope, { contract: model.id, period }, now);
        expect(decided(sla.rows), period).toEqual(totals(model, quarter, ['due', 'met']));
        if (model.total('due', quarter) === 0)
          expect(figure(report.figures, 'sla-attainment').value).toBeNull();
      }
      for (const field of fields)
        expect(sum(reported.map((one) => one[field]))).toBe(model.total(field, model.term));
    }
  });

  test('each statement agrees with the model, and opens with the balance of the one before', async () => {
    for (const model of models) {
      let balance = 0;
      for (const quarter of model.quarters) {
        const { statement } = await store.accounts.read(scope, {
          contract: model.id,
          period: nameOf(quarter),
        });
        const { overage, credit } = statement.totals;
        expect({ overage, credits: Math.abs(credit) }).toEqual(
          totals(model, quarter, ['overage', 'credits']),
        );
        expect(statement.opening).toBe(balance);
        balance = statement.closing;
      }
      const { fee, overage, credits } = totals(model, model.term, ['fee', 'overage', 'credits']);
      expect(balance).toBe(fee + overage - credits);
    }
  });

  test('each year’s page and annual report agree with the model', async () => {
    for (const { model, year, id } of years) {
      const [page, report] = [
        await yearDelivery(store, scope, id, now),
        await store.annualReports.compose(scope, id),
      ];
      expect(report.year).toMatchObject(year);
      for (const service of ['training', 'migration'])
        for (const { services } of [page, report])
          expect(
            services.find((one) => one.service === service),
            `${id} ${service}`,
          ).toMatchObject({ promised: model.promised(service, year), used: model.total(service, year) });
      expect(report.services.find(({ service }) => service === 'training').evidenceCount, id).toBe(
        model.total('training', year),
      );
      const [fee, overage] = report.value.costs.map(({ amount }) => amount);
      expect({ ...decided(report.attainment), fee, overage, credits: report.whole.credits }, id).toEqual(
        totals(model, year, ['due', 'met', 'fee', 'overage', 'credits']),
      );
      expect(sum(report.quarters.map(({ credits }) => credits))).toBe(report.whole.credits);
      // No scenario has a monitor.
      expect(report.whole).toMatchObject({ availabilityPct: null, coverage: { measured: 0 } });
    }
  });
});
