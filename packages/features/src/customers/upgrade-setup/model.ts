/** The answers that the set-up asks for. Each field is also a CLI option of that name. */

import { productId } from '@perennial/domain/customers/register/id';
import { customerRow, personRow, siteRow } from '@perennial/domain/customers/register/schema';
import { weeklyWindow } from '@perennial/domain/delivery/freeze/schema';
import { releaseKinds } from '@perennial/domain/delivery/release/rules';
import { range, version } from '@perennial/domain/delivery/release/versions';
import { isDatabaseUrl } from '@perennial/domain/delivery/site-data/database-url';
import { agentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import { step } from '@perennial/domain/delivery/upgrade/plan/schema';
import { rule } from '@perennial/domain/input/rule';
import { webUrl } from '@perennial/domain/input/web-url';
import { z } from 'zod';
import { parseWindow } from './rules/window.ts';
import { signerRoles } from './rules.ts';

const script = step.shape.run;
const list = z.string().transform((text) => text.split(/[,，、]/).flatMap((item) => item.trim() || []));
const databaseUrl = z.string().refine(isDatabaseUrl, rule('secret.databaseUrl'));

export const answers = {
  customer: customerRow.shape.name,
  role: z.enum(signerRoles),
  name: personRow.shape.name,
  email: z.email(),
  trained: z.iso
    .date()
    .refine((date) => Date.parse(`${date}T00:00`) <= Date.now(), rule('upgradeSetup.future')),

  product: productId,
  engine: z
    .string()
    .toLowerCase()
    .pipe(z.enum(['postgresql', 'mysql', 'mariadb'])),
  readVersion: script,
  stop: script,
  start: script,
  install: script,
  undoInstall: script,
  migrate: script.optional(),
  page: z.string().regex(/^\//, rule('plan.sitePath')),
  folders: list.optional(),
  volatile: list.optional(),
  databases: list.optional(),

  site: siteRow.shape.name,
  installed: version,
  url: webUrl,
  window: z
    .string()
    .refine((text) => weeklyWindow.safeParse(parseWindow(text)).success, rule('upgradeSetup.windowFormat'))
    .transform((text) => weeklyWindow.parse(parseWindow(text))),
  folder: agentConfig.shape.folder,
  database: databaseUrl,
  reader: databaseUrl.optional(),

  version,
  notes: z.string().max(20_000),
  kind: z.enum(releaseKinds),
  from: range,
  files: list.optional(),
};

export type AnswerName = keyof typeof answers;
export type Answer<Name extends AnswerName> = z.output<(typeof answers)[Name]>;
