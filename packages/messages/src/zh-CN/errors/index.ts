import type { errors as en } from '../../en/errors/index.ts';
import { moduleErrors } from '../../generated/zh-CN.ts';
import type { Translation } from '../../translate.ts';
import { account } from './account.ts';
import { agent } from './agent.ts';
import { alert } from './alert.ts';
import { approval } from './approval.ts';
import { article } from './article.ts';
import { assist } from './assist.ts';
import { attachment } from './attachment.ts';
import { audit } from './audit.ts';
import { auditGrant } from './audit-grant.ts';
import { auth } from './auth.ts';
import { calendar } from './calendar.ts';
import { change } from './change.ts';
import { checkSet } from './check-set.ts';
import { codec } from './codec.ts';
import { contract } from './contract.ts';
import { contractYear } from './contract-year.ts';
import { credit } from './credit.ts';
import { customer } from './customer.ts';
import { delivery } from './delivery.ts';
import { duration } from './duration.ts';
import { email } from './email.ts';
import { entitlement } from './entitlement.ts';
import { erasure } from './erasure.ts';
import { file } from './file.ts';
import { freeze } from './freeze.ts';
import { holidays } from './holidays.ts';
import { inbound } from './inbound.ts';
import { input } from './input.ts';
import { key } from './key.ts';
import { list } from './list.ts';
import { migration } from './migration.ts';
import { onboarding } from './onboarding.ts';
import { oversight } from './oversight.ts';
import { person } from './person.ts';
import { phase } from './phase.ts';
import { plan } from './plan.ts';
import { problem } from './problem.ts';
import { proof } from './proof.ts';
import { provider } from './provider.ts';
import { reason } from './reason.ts';
import { record } from './record.ts';
import { register } from './register.ts';
import { release } from './release.ts';
import { remedy } from './remedy.ts';
import { report } from './report.ts';
import { request } from './request.ts';
import { role } from './role.ts';
import { rota } from './rota.ts';
import { run } from './run.ts';
import { secret } from './secret.ts';
import { securityEvent } from './security-event.ts';
import { service } from './service.ts';
import { site } from './site.ts';
import { table } from './table.ts';
import { ticket } from './ticket.ts';
import { ticketImport } from './ticket-import.ts';
import { upgrade } from './upgrade.ts';
import { url } from './url.ts';
import { vendor } from './vendor.ts';
import { wecom } from './wecom.ts';

export const errors = {
  ...account,
  ...agent,
  ...alert,
  ...approval,
  ...article,
  ...assist,
  ...attachment,
  ...audit,
  ...auditGrant,
  ...auth,
  ...calendar,
  ...change,
  ...checkSet,
  ...codec,
  ...contract,
  ...contractYear,
  ...credit,
  ...customer,
  ...delivery,
  ...duration,
  ...email,
  ...entitlement,
  ...erasure,
  ...file,
  ...freeze,
  ...holidays,
  ...inbound,
  ...input,
  ...key,
  ...list,
  ...migration,
  ...oversight,
  ...person,
  ...phase,
  ...plan,
  ...problem,
  ...proof,
  ...provider,
  ...reason,
  ...record,
  ...register,
  ...onboarding,
  ...release,
  ...remedy,
  ...report,
  ...request,
  ...role,
  ...rota,
  ...run,
  ...secret,
  ...securityEvent,
  ...service,
  ...site,
  ...table,
  ...ticket,
  ...ticketImport,
  ...upgrade,
  ...url,
  ...vendor,
  ...wecom,
  ...moduleErrors,
} satisfies Translation<typeof en>;
