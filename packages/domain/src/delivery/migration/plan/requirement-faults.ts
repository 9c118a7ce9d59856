import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import type { Plan } from './rules.ts';

/** Rejects references to unknown tables or invariants, since such a requirement could never be met. */
export const requirementFaults = ({ requirements = [], tables, verify }: Plan): FieldFault[] => {
  const known = {
    tables: new Set(tables.map(({ name }) => name)),
    invariants: new Set((verify.invariants ?? []).map(({ id }) => id)),
  };
  return requirements.flatMap((one, i) =>
    (['tables', 'invariants'] as const).flatMap((list) =>
      (one[list] ?? []).flatMap((name, j) =>
        known[list].has(name)
          ? []
          : [
              {
                path: `/requirements/${i}/${list}/${j}`,
                code: 'unknown',
                ...msg('plan.unknownReference', { what: list === 'tables' ? 'table' : 'invariant', name }),
              },
            ],
      ),
    ),
  );
};
