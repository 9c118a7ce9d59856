import { z } from 'zod';

/** Trimmed text that is not empty. */
export const text = (max: number): z.ZodString => z.string().trim().min(1).max(max);
