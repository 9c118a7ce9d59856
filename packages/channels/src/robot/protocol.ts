import type { z } from 'zod';

type Post = {
  apiUrl: string;
  token: string;
  secret: string | undefined;
  text: string;
  now: number;
};

/** What differs between the providers of signed group robots. */
export type RobotProtocol = {
  tokenIn: (webhook: URL) => string | undefined;
  requestOf: (post: Post) => { url: URL; body: object };
  /** Code 0 is success. */
  response: z.ZodType<{ code: number; reason: string }>;
  /** By error code, how long to pause before a retry. */
  pauseMs: Record<number, number>;
  /** By error code, what an administrator has to correct. */
  faults: Record<number, 'key' | 'security'>;
};
