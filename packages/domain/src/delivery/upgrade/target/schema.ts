import { z } from 'zod';
import { closed } from '../../../input/closed.ts';
import { notWindowsPath } from '../../../input/not-windows.ts';
import { rule } from '../../../input/rule.ts';
import { secretName } from '../../../input/secret-name.ts';
import type { TargetRef } from './rules.ts';

const shortText = z.string().trim().min(1).max(255);
const script = z.string().trim().min(1).max(20_000);

const folder = notWindowsPath
  .max(1_000)
  .regex(/^\/[^\0\n]*[^/\0\n]$/, rule('site.folder'))
  .refine((path) => !/(^|\/)\.{1,2}(\/|$)/.test(path), rule('site.folderDots'));

const ssh = closed({
  host: shortText.regex(/^[A-Za-z0-9.:-]+$/, rule('site.host')),
  port: z.int().min(1).max(65_535).optional(),
  user: shortText.regex(/^[A-Za-z0-9_][A-Za-z0-9_.@\\-]*\$?$/, rule('site.user')),
  key: secretName,
  hostKey: z
    .string()
    .trim()
    .max(2_000)
    .regex(/^(ssh|ecdsa)-[a-z0-9-]+ [A-Za-z0-9+/]+={0,2}$/, rule('site.hostKey')),
});

const variable = z
  .string()
  .regex(/^[A-Za-z_][A-Za-z0-9_]{0,99}$/, rule('site.variableName'))
  .refine((name) => !name.startsWith('PERENNIAL_'), rule('site.reservedVariable'));

const scriptHost = {
  folder,
  env: z.record(variable, z.string().max(10_000)).optional(),
  facts: script.optional(),
  ssh: ssh.optional(),
};

export const targetRef: z.ZodType<TargetRef> = z.discriminatedUnion('kind', [
  closed({ kind: z.literal('script'), ...scriptHost }),
  closed({
    kind: z.literal('agent'),
    id: z.string().regex(/^[a-z0-9][a-z0-9._-]{0,62}$/, rule('site.agentId')),
  }),
  closed({
    kind: z.literal('compose'),
    // Compose's own naming rule.
    project: z.string().regex(/^[a-z0-9][a-z0-9_-]{0,62}$/, rule('site.composeProject')),
    file: shortText.optional(),
    ...scriptHost,
  }),
]);
