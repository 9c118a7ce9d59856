/** Which fees show as unconfirmed, and what is owed meanwhile, against an independent model. */
import { february, openFebruary } from '@perennial/features/testing/february';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';

/** A rise is open until it is confirmed or has its paper. Another fee from the same day replaces an open one. */
const modelOf = (firstFee) => {
  const steps = [{ version: 1, month: 0, fee: firstFee, isOpen: false }];
  return {
    amend(version, month, fee) {
      if (steps.at(-1).isOpen && steps.at(-1).month === month) steps.pop();
      steps.push({ version, month, fee, isOpen: fee > steps.at(-1).fee });
    },
    open: () => steps.filter(({ isOpen }) => isOpen),
    /** Confirmed or not, each month costs a twelfth of its fee. */
    yearFee: () =>
      Array.from({ length: 12 }, (_, month) => steps.findLast((one) => one.month <= month).fee / 12).reduce(
        (a, b) => a + b,
      ),
  };
};

const step = fc.record({
  months: fc.constantFrom(0, 0, 1),
  yuan: fc.integer({ min: 9_000, max: 12_000 }),
  answer: fc.constantFrom('none', 'none', 'confirm', 'paper'),
});
const scenarios = await fc.sample(
  fc.noBias(fc.uniqueArray(step, { minLength: 9, maxLength: 9, selector: ({ yuan }) => yuan })),
  { numRuns: 3 },
);

test.each(scenarios.map((steps) => ({ steps })))(
  'amendments agree with the model, case %#',
  async ({ steps }) => {
    const t = await openFebruary();
    onTestFinished(t.close);
    const model = modelOf(february.annualFee.amount);
    let month = 1;
    for (const [i, { months, yuan, answer }] of steps.entries()) {
      month += months;
      t.goTo(`2026-${String(2 + month).padStart(2, '0')}-15`);
      t.world.clock.now += i * 600_000;
      const annualFee = { currency: 'CNY', amount: yuan * 1_200 };
      const { contract } = await t.post('contracts?reason=agreed', { ...february, annualFee });
      model.amend(contract.version, month, annualFee.amount);

      const [oldest] = answer === 'none' ? [] : model.open();
      if (oldest) {
        const { version } = oldest;
        oldest.isOpen = false;
        if (answer === 'paper') {
          const { sha256 } = await t.store.attachments.put(t.scope, {
            bytes: Buffer.from(`v${version}`),
            type: 'text/plain',
          });
          await t.post('contracts/feb/papers', { sha256, version });
        } else {
          const { items } = await t.post('contracts/feb/amendments/request', { version });
          await t.sign(items.find((one) => one.version === version).approval);
        }
      }
      const shown = (await t.get('contracts/feb/amendments')).items.filter(
        ({ state }) => state !== 'acknowledged',
      );
      expect(shown.map(({ version }) => version)).toEqual(model.open().map(({ version }) => version));
    }
    t.goTo('2027-02-14');
    expect((await t.get('contracts/feb/statement')).totals.fee).toBe(model.yearFee());
  },
);
