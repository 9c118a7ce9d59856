/** The webhook for Prometheus Alertmanager and Grafana. */

import { alert, alertGroup } from '@perennial/domain/desk/alert/schema';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { faultsOf, invalid } from '@perennial/service-kit/problem';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { type Outcome, outcomeSchema } from './api/batch.ts';
import { receiveAlerts } from './api/receive.ts';

export const alertPath = '/v1/hooks/alertmanager';

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: alertPath,
    permission: 'hook.alert',
    summary: 'Receive alerts from Alertmanager or Grafana',
    description: 'The labels `site`, `module` and `severity` route the ticket.',
    tag: 'Hooks',
    body: alertGroup,
    response: list(outcomeSchema.extend({ fingerprint: z.string().optional() })),
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const group = await readBody();
      const parsed = group.alerts.map((given) => alert.safeParse(given));
      const outcomes = await receiveAlerts(
        {
          deps,
          scope,
          receivedAt,
          truncated: group.truncatedAlerts ?? 0,
          hasEnded: group.status === 'resolved',
        },
        parsed.flatMap(({ data }) => data ?? []),
      );
      const items: (Outcome & { fingerprint?: string })[] = [];
      const errors: FieldFault[] = [];
      for (const [at, result] of parsed.entries()) {
        const outcome = result.success ? outcomes.get(result.data) : invalid(faultsOf(result.error));
        if (!outcome) throw new Error(`alert ${at} has no outcome`);
        if (outcome instanceof DomainError)
          for (const fault of outcome.details.errors ?? [{ path: '', code: outcome.code, ...outcome.text }])
            errors.push({ ...fault, path: `/alerts/${at}${fault.path}` });
        else items.push({ fingerprint: result.data?.fingerprint, ...outcome });
      }
      if (errors.length === 0) return respond({ items });
      const { code, text: message } = invalid(errors);
      throw new DomainError(
        code,
        msg('alert.partlyAccepted', { accepted: items.length, total: parsed.length, cause: message }),
        {
          errors,
        },
      );
    },
  });
};
