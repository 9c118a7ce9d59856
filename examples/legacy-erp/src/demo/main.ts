/** `npm run demo:migration`: an old ERP of 200,000 rows moves to the new one, from plan to report. */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Flavour } from '../faults/fault.ts';
import { type FaultChoice, faultClasses } from '../faults/plant.ts';
import { flavourOf } from '../options.ts';
import { cancelDelivery, enterDelivery, remarkInTheOldSystem } from './later-delivery.ts';
import { demoPlan } from './plan.ts';
import { runDemo, say } from './program.ts';
import { saveReports } from './reports.ts';
import { migrate } from './run.ts';
import { toldToStop } from './told-to-stop.ts';
import { openWorld } from './world.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const oldErp = { postgres: 'PostgreSQL, SQL_ASCII with GBK bytes', mariadb: 'MariaDB' } as const;

const perClass = 4;

/**
 * What a cleansing rule deals with. Contradictions within the data (a voucher that does not balance) stop a run until
 * people have decided about each: `--faults all` shows that.
 */
const faultsOf = (choice: string, flavour: Flavour): FaultChoice => {
  if (choice === 'none') return 'none';
  if (choice === 'all') return 'default';
  const mendable = faultClasses.filter(
    ({ expected, only }) => expected !== 'invariant' && (only === undefined || only === flavour),
  );
  return Object.fromEntries(mendable.map((one) => [one.class, perClass]));
};

const main = async (): Promise<void> => {
  const { values } = parseArgs({
    options: {
      from: { type: 'string', default: 'postgres' },
      rows: { type: 'string', default: '200000' },
      seed: { type: 'string', default: '7' },
      faults: { type: 'string', default: 'mendable' },
      minutes: { type: 'string', default: '15' },
      dir: { type: 'string', default: join(root, '.devstack') },
      'port-base': { type: 'string' },
      keep: { type: 'boolean', default: false },
      rollback: { type: 'boolean', default: false },
    },
  });
  const flavour = flavourOf(values.from);
  const closing: (() => Promise<unknown>)[] = [];
  try {
    const world = await openWorld(
      {
        legacy: {
          rows: Number(values.rows),
          seed: Number(values.seed),
          flavour,
          faults: faultsOf(values.faults, flavour),
        },
        dir: join(values.dir, 'demo-migration'),
        ...(values['port-base'] === undefined ? {} : { portBase: values['port-base'] }),
      },
      closing,
    );
    const { key, stack, urls } = world;
    say(`started two database servers: the old ERP (${oldErp[flavour]}) and the new one`);
    const rows = Object.values(key.rows).reduce((total, n) => total + n, 0);
    say(
      `${rows} rows in ${Object.keys(key.rows).length} tables, ${key.faults.length} data errors injected; Perennial is up: ${stack.ready.temporalUi}`,
    );
    const { text, checklist } = await demoPlan(flavour);
    const remarkNow = async (): Promise<string> =>
      (await remarkInTheOldSystem(flavour, urls.old)) ?? 'missing';
    const run = await migrate(
      stack.ready,
      text,
      checklist,
      { say, until: Date.now() + Number(values.minutes) * 60_000 },
      {
        work: async () => {
          await enterDelivery(urls.erp);
          say('users of the new system enter the delivery DN-DEMO');
        },
        carried: async () => {
          say(`the delivery was replicated to the old system; its remark there: ${await remarkNow()}`);
          if (values.rollback) return;
          await cancelDelivery(urls.erp);
          say('users cancel the delivery');
        },
        goesBack: values.rollback,
      },
    );
    const { report, documents, differing, checks } = await saveReports(stack.ready, run.no, values.dir);
    say(`${run.no} is ${run.outcome}; report: ${report}`);
    for (const file of documents) say(`  report for signing: ${file}`);
    say(
      `recomputed from the ledger, both databases and the audit log: ${checks} checks, ${differing.length} differ`,
    );
    for (const one of differing) say(`  ${one}`);
    if (values.rollback) {
      // The new system keeps what was written there: it differs from what was loaded, and nothing is lost by that.
      const remark = await remarkNow();
      say(`DN-DEMO in the old system, which is live again: ${remark}`);
      if (run.outcome !== 'rolled-back' || remark === 'missing') process.exitCode = 1;
    } else if (run.outcome !== 'closed' || differing.length > 0) process.exitCode = 1;
    if (values.keep) {
      say(`the new ERP's database: ${urls.erp}`);
      say('the demo keeps running; press Ctrl-C to stop it');
      await toldToStop();
    }
  } finally {
    for (const close of closing.reverse()) await close();
  }
};

runDemo(main);
