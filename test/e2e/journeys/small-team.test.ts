/** A new vendor of three people sets up and delivers its services in the Chinese console, by forms alone. */
import { beforeAll, test } from 'vitest';
import { connectByAgent, connectDirectly } from '../small-team/connect.ts';
import { amendContract } from '../small-team/contract.ts';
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
import { completeUpgrade } from '../small-team/upgrade.ts';
import { addCustomer, contractId, customer, setUpWorld, sites, type World } from '../small-team/world.ts';

const its = setUpWorld();
const forSite = `forSite=${sites.production.id}`;

beforeAll(() => addCustomer(its()));

test.for<[string, string, (world: World) => Promise<void>]>([
  [
    'a health check of an unconnected site links to its connection',
    `/prevention?tab=healthChecks&start=health-check&${forSite}`,
    checkUnconnectedSite,
  ],
  [
    'a drill without a policy is refused in the console’s words',
    `/prevention?tab=drills&start=drill&${forSite}`,
    refuseDrill,
  ],
  ['nothing is lost between the form and YAML', `/contracts/new?forCustomer=${customer.id}`, switchViews],
  [
    'a contract’s schedule, escalation and fee formula are amended',
    `/contracts/${contractId}/amend`,
    amendContract,
  ],
  ['a site is connected through its agent', `/sites/${sites.production.id}/connect`, connectByAgent],
  ['a site is connected directly', `/sites/${sites.staging.id}/connect`, connectDirectly],
  [
    'a version is planned',
    `/upgrades?tab=versions&start=version-plan&forCustomer=${customer.id}`,
    planVersion,
  ],
  [
    'a health check is run and signed',
    `/prevention?tab=healthChecks&start=health-check&${forSite}`,
    completeHealthCheck,
  ],
  ['a metric mapping is tried and saved', '/dashboards?tab=mappings&start=mapping', addMapping],
  ['a drill is set up, run and signed', `/prevention?tab=drills&start=drill&${forSite}`, completeDrill],
  ['a migration is mapped, signed and cut over', `/migrations/new?${forSite}`, completeMigration],
  ['an upgrade is planned, signed and installed', `/upgrades/new?${forSite}`, completeUpgrade],
  [
    'a security review leads through its policy',
    `/prevention?tab=reviews&start=security-review&${forSite}`,
    startSecurityReview,
  ],
  [
    'a backup policy is corrected, and a backup recorded',
    `/prevention?tab=backups&site=${sites.production.id}`,
    recordBackup,
  ],
  ['only the file that a release names is accepted', '/releases', uploadArtefact],
  ['a revoked agent is missed', `/sites/${sites.production.id}/connect`, revokeAgent],
])('%s', { timeout: 600_000 }, async ([, path, step]) => {
  const { visits } = its();
  await visits.become('lead');
  await visits.open(path);
  await step(its());
});
