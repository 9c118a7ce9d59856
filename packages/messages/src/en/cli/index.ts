import { approval } from './approval.ts';
import { audit } from './audit.ts';
import { calendar } from './calendar.ts';
import { change } from './change.ts';
import { common } from './common.ts';
import { contract } from './contract.ts';
import { credit } from './credit.ts';
import { heading } from './heading.ts';
import { identity } from './identity.ts';
import { migration } from './migration.ts';
import { monitor } from './monitor.ts';
import { operate } from './operate.ts';
import { product } from './product.ts';
import { protection } from './protection.ts';
import { record } from './record.ts';
import { register } from './register.ts';
import { report } from './report.ts';
import { search } from './search.ts';
import { ticket } from './ticket.ts';
import { upgrade } from './upgrade.ts';

export const cli = {
  ...approval,
  ...audit,
  ...calendar,
  ...change,
  ...common,
  ...contract,
  ...credit,
  ...heading,
  ...identity,
  ...migration,
  ...monitor,
  ...operate,
  ...record,
  ...protection,
  ...register,
  ...report,
  ...search,
  ...ticket,
  ...product,
  ...upgrade,
};
