import { approval } from './approval.ts';
import { article } from './article.ts';
import { contract } from './contract.ts';
import { migration } from './migration.ts';
import { run } from './run.ts';
import { ticket } from './ticket.ts';
import { upgrade } from './upgrade.ts';

export const labels = { ...approval, ...article, ...contract, ...migration, ...run, ...ticket, ...upgrade };
