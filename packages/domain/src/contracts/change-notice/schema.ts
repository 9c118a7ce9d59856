/** What HTTP accepts about notices of changes. */
import { z } from 'zod';

const note = z.string().trim().min(1).max(1_000);

export const announceBody = z.strictObject({});

export const acknowledgeBody = z.strictObject({ note: note.optional() });
