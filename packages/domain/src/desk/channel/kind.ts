import { z } from 'zod';
import { closed } from '../../input/closed.ts';

export const credential = z.string().min(1).max(4096);

/** A kind of channel: its settings, and its credentials, which are stored as secrets and never returned. */
export const defineKind = <const Kind extends string, S extends z.ZodRawShape, C extends z.ZodRawShape>(
  kind: Kind,
  settings: S,
  credentials: C,
) => ({ kind, settings: closed(settings), credentials: closed(credentials) });
