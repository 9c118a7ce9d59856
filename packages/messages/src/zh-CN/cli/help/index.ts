import { approval } from './approval.ts';
import { change } from './change.ts';
import { common } from './common.ts';
import { contract } from './contract.ts';
import { identity } from './identity.ts';
import { migration } from './migration.ts';
import { operate } from './operate.ts';
import { register } from './register.ts';
import { search } from './search.ts';
import { ticket } from './ticket.ts';
import { upgrade } from './upgrade.ts';
import { upgradeSetup } from './upgrade-setup.ts';

export const help = {
  ...approval,
  ...change,
  ...common,
  ...contract,
  ...identity,
  ...migration,
  ...operate,
  ...register,
  ...search,
  ...ticket,
  ...upgrade,
  ...upgradeSetup,
};
