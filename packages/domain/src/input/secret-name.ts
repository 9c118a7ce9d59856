import { z } from 'zod';
import type { SecretName } from '../delivery/migration/plan/rules.ts';
import { rule } from './rule.ts';

const isSecretName = (name: string): name is SecretName => /^(secret|env):[A-Z][A-Z0-9_]{0,62}$/.test(name);

/** Where a credential lies: no register holds one. The fault does not repeat what was written, it may be the credential. */
export const secretName = z.string().refine(isSecretName, rule('input.secretName'));
