import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { DeliveryDeps } from '../actions/deliver.ts';

export const tag = 'Dashboards';

const noWorker = (): Promise<never> =>
  Promise.reject(new DomainError('flow.unavailable', msg('service.jobFailed')));

export const biDeps = ({ store, now, runQueries = noWorker, urls }: IntakeDeps): DeliveryDeps => ({
  store,
  now,
  runQueries,
  consoleUrl: urls.console,
});
