import { labels } from '../labels/index.ts';
import { admin } from './admin.ts';
import { approval } from './approval.ts';
import { article } from './article.ts';
import { common } from './common.ts';
import { contract } from './contract.ts';
import { migration } from './migration.ts';
import { record } from './record.ts';
import { report } from './report.ts';
import { search } from './search.ts';
import { ticket } from './ticket.ts';
import { upgrade } from './upgrade.ts';

export const catalogue = {
  ...labels,
  ...admin,
  ...approval,
  ...article,
  ...common,
  ...contract,
  ...migration,
  ...record,
  ...report,
  ...search,
  ...ticket,
  ...upgrade,
};
