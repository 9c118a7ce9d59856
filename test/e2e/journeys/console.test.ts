/** The console as its people use it, in a real browser. What they do is looked up in the store and in the workflow, too. */

import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { adminJourneys } from '../console/admin.ts';
import { approvalJourneys } from '../console/approvals.ts';
import { articleJourneys } from '../console/articles.ts';
import { changeJourneys } from '../console/changes.ts';
import { yearJourneys } from '../console/contract-year.ts';
import { dashboardJourneys } from '../console/dashboards.ts';
import { looks } from '../console/looks.ts';
import { migrationJourneys } from '../console/migration.ts';
import { phoneJourneys } from '../console/phone.ts';
import { portalJourneys } from '../console/portal.ts';
import { reportJourneys } from '../console/report.ts';
import { setupJourneys } from '../console/setup.ts';
import { supportJourneys } from '../console/support.ts';
import { ticketJourneys } from '../console/tickets.ts';
import { trainingJourneys } from '../console/training.ts';
import { upgradeJourneys } from '../console/upgrade.ts';
import { workspaceJourneys } from '../console/workspace.ts';
import { openWorld, type World } from '../console/world.ts';

let world: World | undefined;
const its = (): World => {
  if (!world) throw new Error('the stack of the journeys has not started');
  return world;
};

beforeAll(async () => {
  world = await openWorld();
}, 360_000);
afterAll(() => world?.close());
/** What the browser refused to run or to load, on whatever page; and what was to be seen when a journey failed. */
afterEach(async ({ task }) => {
  const { page, faults } = its().desk;
  if (task.result?.state === 'fail')
    throw new Error(`${page.url()} showed:\n${await page.locator('body').ariaSnapshot()}`);
  expect(faults.splice(0)).toEqual([]);
});

ticketJourneys(its);
workspaceJourneys(its);
approvalJourneys(its);
portalJourneys(its);
migrationJourneys(its);
upgradeJourneys(its);
articleJourneys(its);
reportJourneys(its);
adminJourneys(its);
setupJourneys(its);
changeJourneys(its);
phoneJourneys(its);
supportJourneys(its);
yearJourneys(its);
trainingJourneys(its);
dashboardJourneys(its);
looks(its);
