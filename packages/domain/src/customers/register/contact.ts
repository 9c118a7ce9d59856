import { z } from 'zod';
import { closed } from '../../input/closed.ts';

/** Whether they are mailed about all tickets of their customer or site, and not only their own. */
export const subscribed = z.boolean().optional();

export const maxContacts = 2_000;

/** People of a customer who may write to the desk, and need no login for it. */
export const contactList = z
  .array(
    closed({
      name: z.string().trim().min(1).max(100),
      email: z.email().optional(),
      phone: z.string().trim().min(1).max(40).optional(),
      subscribed,
    }),
  )
  .max(maxContacts);
