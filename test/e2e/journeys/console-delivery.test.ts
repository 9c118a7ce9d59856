/** Browser journeys of migrations, upgrades, administration and the contract services. */

import { adminJourneys } from '../console/admin.ts';
import { changeJourneys } from '../console/changes.ts';
import { yearJourneys } from '../console/contract-year.ts';
import { dashboardJourneys } from '../console/dashboards.ts';
import { migrationJourneys } from '../console/migration.ts';
import { preventionJourneys } from '../console/prevention.ts';
import { setupJourneys } from '../console/setup.ts';
import { trainingJourneys } from '../console/training.ts';
import { upgradeJourneys } from '../console/upgrade.ts';
import { setUpWorld } from '../console/world.ts';

const its = setUpWorld();

migrationJourneys(its);
upgradeJourneys(its);
adminJourneys(its);
setupJourneys(its);
changeJourneys(its);
yearJourneys(its);
trainingJourneys(its);
dashboardJourneys(its);
preventionJourneys(its);
