/**
 * A new vendor of three people sets up and delivers its services in the Chinese console. The customer's owner signs
 * everything on her phone, from the links in her mail.
 */

import { expect, test } from 'vitest';
import { connectByAgent, connectDirectly } from '../small-team/connect.ts';
import { amendContract } from '../small-team/contract.ts';
import {
  addCustomer,
  answerQuestion,
  completeCustomization,
  completeTraining,
  findByKeyboard,
  snoozeByKeyboard,
} from '../small-team/daily-work.ts';
import { completeDrill } from '../small-team/drill.ts';
import {
  addMapping,
  checkUnconnectedSite,
  planVersion,
  recordBackup,
  refuseDrill,
  revokeAgent,
  startSecurityReview,
  switchViews,
  uploadArtefact,
} from '../small-team/forms.ts';
import { completeHealthCheck } from '../small-team/health-check.ts';
import { completeMigration } from '../small-team/migration.ts';
import { enrolOwner, signFromMail } from '../small-team/owner.ts';
import { completeUpgrade } from '../small-team/upgrade.ts';
import { customer, setUpWorld, sites, type World } from '../small-team/world.ts';
import { signAmendment, signAnnualReview, signStatement } from '../small-team/year-end.ts';

const its = setUpWorld();
const forSite = `forSite=${sites.production.id}`;

type Step = (world: World) => Promise<void>;
const timeout = 600_000;

const startAt = async (path: string): Promise<void> => {
  await its().visits.become('lead');
  await its().visits.open(path);
};

/** Everybody starts at their inbox. `maxClicks` covers all people, and the set-up that the first use needs. */
const fromInbox = (name: string, step: Step, maxClicks: number) =>
  test(`${name}, in at most ${maxClicks} clicks`, { timeout }, async ({ annotate }) => {
    await startAt('/inbox');
    const { clicks, fields } = await its().effort(() => step(its()));
    await annotate(`${clicks} clicks, ${fields} fields`);
    expect(clicks).toBeLessThanOrEqual(maxClicks);
  });

const fromPage = (name: string, path: string, step: Step) =>
  test(name, { timeout }, async () => {
    await startAt(path);
    await step(its());
  });

fromInbox('a customer is added with a plan', addCustomer, 12);
test('the owner enrols on her phone', { timeout }, () => enrolOwner(its()));
fromPage(
  'a health check of an unconnected site links to its connection',
  `/prevention?tab=healthChecks&start=health-check&${forSite}`,
  checkUnconnectedSite,
);
fromPage(
  'a drill without a policy is refused in the console’s words',
  `/prevention?tab=drills&start=drill&${forSite}`,
  refuseDrill,
);
fromPage(
  'nothing is lost between the form and YAML',
  `/contracts/new?forCustomer=${customer.id}`,
  switchViews,
);
fromInbox('a contract’s schedule, escalation and fee formula are amended', amendContract, 13);
test('the owner acknowledges it', { timeout }, () => signFromMail(its(), /version-2/, '新条款已登记为'));
fromInbox('a site is connected through its agent', connectByAgent, 25);
fromInbox('a site is connected directly', connectDirectly, 12);
fromInbox('a question is asked and answered', answerQuestion, 7);
fromPage(
  'a version is planned',
  `/upgrades?tab=versions&start=version-plan&forCustomer=${customer.id}`,
  planVersion,
);
fromInbox('a health check is run and signed', completeHealthCheck, 23);
fromPage('a metric mapping is tried and saved', '/dashboards?tab=mappings&start=mapping', addMapping);
fromInbox('a drill is set up, run and signed', completeDrill, 26);
fromInbox('a training session is planned and marked', completeTraining, 16);
fromInbox('a customization is estimated, delivered and accepted', completeCustomization, 19);
fromInbox('a migration is mapped, signed and cut over', completeMigration, 40);
fromInbox('an upgrade is planned, signed and installed', completeUpgrade, 25);
fromInbox('new work appears by itself, and is snoozed', snoozeByKeyboard, 0);
fromInbox('a record, a page and a customer are found', findByKeyboard, 0);
fromPage(
  'a security review leads through its policy',
  `/prevention?tab=reviews&start=security-review&${forSite}`,
  startSecurityReview,
);
fromPage(
  'a backup policy is corrected, and a backup recorded',
  `/prevention?tab=backups&site=${sites.production.id}`,
  recordBackup,
);
fromPage('only the file that a release names is accepted', '/releases', uploadArtefact);
fromPage('a revoked agent is missed', `/sites/${sites.production.id}/connect`, revokeAgent);
fromPage('the owner signs an amendment', '/inbox', signAmendment);
fromPage('the owner signs a statement', '/inbox', signStatement);
fromPage('the owner signs the annual review', '/inbox', signAnnualReview);
