/** Browser journeys of the service desk and its customers. Results are also checked in the store and in Temporal. */

import { approvalJourneys } from '../console/approvals.ts';
import { articleJourneys } from '../console/articles.ts';
import { automationJourneys } from '../console/automation.ts';
import { erasureJourneys } from '../console/erasure.ts';
import { formJourneys } from '../console/forms.ts';
import { phoneJourneys } from '../console/phone.ts';
import { portalJourneys } from '../console/portal.ts';
import { reportJourneys } from '../console/report.ts';
import { supportJourneys } from '../console/support.ts';
import { ticketJourneys } from '../console/tickets.ts';
import { workspaceJourneys } from '../console/workspace.ts';
import { setUpWorld } from '../console/world.ts';

const its = setUpWorld();

ticketJourneys(its);
workspaceJourneys(its);
approvalJourneys(its);
portalJourneys(its);
articleJourneys(its);
reportJourneys(its);
phoneJourneys(its);
supportJourneys(its);
automationJourneys(its);
formJourneys(its);
erasureJourneys(its);
