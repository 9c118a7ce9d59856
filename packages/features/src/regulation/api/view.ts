import { dueAt } from '../rules/trace.ts';
import type { Regulation } from '../rules.ts';

export const withDueAt = (regulation: Regulation): Regulation & { dueAt: number } => ({
  ...regulation,
  dueAt: dueAt(regulation),
});
