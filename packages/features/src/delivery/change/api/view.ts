import { stepsFrom } from '@perennial/domain/delivery/change/machine';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { PostedChangeStep } from '@perennial/domain/delivery/change/schema';
import { toResponse } from '@perennial/service-kit/to-response';
import type { z } from 'zod';
import { changeSchema } from './responses.ts';

/** The route of each step. The approval workflow takes the other steps. */
const posted: Partial<Record<ReturnType<typeof stepsFrom>[number], PostedChangeStep>> = {
  ask: 'approve',
  execute: 'execute',
  verify: 'verify',
  rollback: 'rollback',
  close: 'close',
  withdraw: 'withdraw',
  assess: 'assess',
};

export const changeView = (record: ChangeRecord): z.input<typeof changeSchema> =>
  toResponse(changeSchema, {
    ...record,
    next: [
      ...stepsFrom(record.state).flatMap((name) => posted[name] ?? []),
      ...(record.repeatable && record.state === 'closed' ? ['repeat'] : []),
    ]
      // An upgrade takes the other steps of its change itself.
      .filter((name) => record.kind !== 'upgrade' || name === 'assess'),
  });
