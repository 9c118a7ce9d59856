import { z } from 'zod';
import { credential, defineKind } from '../kind.ts';

export const imapKind = defineKind(
  'imap',
  {
    address: z.email(),
    host: z.string().trim().min(1).max(253),
    port: z.int().min(1).max(65_535).default(993),
    user: z.string().trim().min(1).max(254),
  },
  { password: credential.optional() },
);
