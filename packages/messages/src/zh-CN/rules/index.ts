import type { rules as en } from '../../en/rules/index.ts';
import type { Translation } from '../../translate.ts';
import { approval } from './approval.ts';
import { change } from './change.ts';
import { erasure } from './erasure.ts';
import { health } from './health.ts';
import { list } from './list.ts';
import { migration } from './migration.ts';
import { reason } from './reason.ts';
import { risk } from './risk.ts';
import { run } from './run.ts';
import { service } from './service.ts';
import { site } from './site.ts';
import { ticket } from './ticket.ts';
import { upgrade } from './upgrade.ts';

export const rules = {
  ...approval,
  ...change,
  ...erasure,
  ...health,
  ...list,
  ...migration,
  ...reason,
  ...risk,
  ...run,
  ...service,
  ...site,
  ...ticket,
  ...upgrade,
} satisfies Translation<typeof en>;
