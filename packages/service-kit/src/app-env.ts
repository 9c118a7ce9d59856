import type { Scope } from '@perennial/domain/scope/rules';

export type AppEnv = {
  Variables: { requestId: string; scope: Scope; receivedAt: number; isReasonOptional?: true };
};
