import { z } from 'zod';
import { credential, defineKind } from '../kind.ts';

export const wecomAppKind = defineKind(
  'wecom-app',
  { corpId: z.string().trim().min(1).max(64), agentId: z.int().min(1) },
  { secret: credential, token: credential, encodingAesKey: credential },
);
