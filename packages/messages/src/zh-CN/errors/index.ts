import type { errors as en } from '../../en/errors/index.ts';
import type { Translation } from '../../translate.ts';
import { account } from './account.ts';
import { agent } from './agent.ts';
import { attachment } from './attachment.ts';
import { audit } from './audit.ts';
import { auditGrant } from './audit-grant.ts';
import { auth } from './auth.ts';
import { calendar } from './calendar.ts';
import { contract } from './contract.ts';
import { credit } from './credit.ts';
import { delivery } from './delivery.ts';
import { entitlement } from './entitlement.ts';
import { erasure } from './erasure.ts';
import { input } from './input.ts';
import { migration } from './migration.ts';
import { oversight } from './oversight.ts';
import { person } from './person.ts';
import { problem } from './problem.ts';
import { reason } from './reason.ts';
import { register } from './register.ts';
import { release } from './release.ts';
import { report } from './report.ts';
import { request } from './request.ts';
import { role } from './role.ts';
import { securityEvent } from './security-event.ts';
import { service } from './service.ts';
import { site } from './site.ts';
import { ticket } from './ticket.ts';
import { vendor } from './vendor.ts';

export const errors = {
  ...account,
  ...agent,
  ...attachment,
  ...audit,
  ...auditGrant,
  ...auth,
  ...calendar,
  ...contract,
  ...credit,
  ...delivery,
  ...entitlement,
  ...erasure,
  ...input,
  ...migration,
  ...oversight,
  ...person,
  ...problem,
  ...reason,
  ...register,
  ...release,
  ...report,
  ...request,
  ...role,
  ...securityEvent,
  ...service,
  ...site,
  ...ticket,
  ...vendor,
} satisfies Translation<typeof en>;
