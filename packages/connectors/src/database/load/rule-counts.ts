import type { RuleCount } from '@perennial/domain/delivery/migration/report/rules';
import type { Notice } from '@perennial/domain/delivery/migration/row/rules';

/** How often each rule did something, by column. */
export class RuleCounts {
  readonly #counts = new Map<string, Map<string, RuleCount>>();

  noticed(notices: readonly Notice[]): void {
    for (const { rule, column, kind } of notices) this.#of(rule, column)[kind] += 1;
  }

  rejected(rule: string, column: string): void {
    this.#of(rule, column).rejected += 1;
  }

  list(): RuleCount[] {
    return [...this.#counts.values()].flatMap((columns) => [...columns.values()]);
  }

  #of(rule: string, column: string): RuleCount {
    const columns = this.#counts.get(rule) ?? new Map<string, RuleCount>();
    const count = columns.get(column) ?? { rule, column, fixed: 0, warned: 0, rejected: 0 };
    if (count.fixed + count.warned + count.rejected === 0) this.#counts.set(rule, columns.set(column, count));
    return count;
  }
}
