import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { isGrpcServiceError, NamespaceNotFoundError } from '@temporalio/client';
import type { Temporal } from './connect.ts';
import { searchAttributes } from './search-attributes.ts';

const [invalidArgument, notFound, permissionDenied, unauthenticated] = [3, 5, 7, 16];

const notUsable = (message: string, remedy: string): Error => Object.assign(new Error(message), { remedy });

/**
 * Checks that workflows can be started in the namespace, with no more privileges than a client has.
 * @throws Error with a `remedy` when they cannot; DomainError `flow.unavailable` when Temporal does not respond.
 */
export const checkNamespace = async ({
  connection,
  namespace,
}: Pick<Temporal, 'connection' | 'namespace'>): Promise<void> => {
  const query = Object.values(searchAttributes)
    .map(({ name }) => `\`${name}\` IS NOT NULL`)
    .join(' AND ');
  try {
    await connection.withDeadline(Date.now() + 2_000, () =>
      connection.workflowService.countWorkflowExecutions({ namespace, query }),
    );
  } catch (cause) {
    const code: number | undefined = isGrpcServiceError(cause) ? cause.code : undefined;
    if (code === notFound || cause instanceof NamespaceNotFoundError)
      throw notUsable(
        `The Temporal namespace "${namespace}" does not exist`,
        'run `perennial setup`, or correct TEMPORAL_NAMESPACE',
      );
    if (code === invalidArgument)
      throw notUsable(
        `The Temporal namespace "${namespace}" lacks Perennial's search attributes`,
        'run `perennial setup`',
      );
    if (code === permissionDenied || code === unauthenticated)
      throw notUsable(
        `Temporal refuses access to the namespace "${namespace}"`,
        'check TEMPORAL_API_KEY and the TEMPORAL_TLS_* settings',
      );
    throw new DomainError('flow.unavailable', msg('service.temporalUnavailable'), {}, { cause });
  }
};
