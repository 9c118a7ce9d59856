import type { Regulation } from '@perennial/domain/regulation/rules';
import { dueAt } from '@perennial/domain/regulation/trace';

export const withDueAt = (regulation: Regulation): Regulation & { dueAt: number } => ({
  ...regulation,
  dueAt: dueAt(regulation),
});
