import { z } from 'zod';
import { closed } from '../input/closed.ts';

/** People of a customer who are written to, and need no login for it. */
export const contactList = z
  .array(
    closed({
      name: z.string().trim().min(1).max(100),
      email: z.email().optional(),
      phone: z.string().trim().min(1).max(40).optional(),
    }),
  )
  .max(20);
