/** Passes an agent's database link on to the worker that asked for it. Any replica of intake can do that. */
import { isSignedBy } from '@perennial/domain/delivery/upgrade/agent/keys';
import { linkPath, signatureHeader } from '@perennial/domain/delivery/upgrade/agent/rules';
import { forwardUpgrade, refuseUpgrade, type Upgrades } from '@perennial/service-kit/upgrade';
import type { IntakeDeps } from '../../../api-deps.ts';
import { refusalOf } from './refusal.ts';

/** Revoking an agent ends its open links within `recheckMs`. */
export const agentLinkRelay = (
  deps: Pick<IntakeDeps, 'store' | 'now' | 'logger'>,
  recheckMs = 30_000,
): Upgrades => {
  const { store, logger } = deps;
  const relay = async (...[request, socket, head]: Parameters<Upgrades['handle']>): Promise<void> => {
    const [path = '', tenant = '', id = '', task = '', at, nonce = ''] =
      linkPath.exec(request.url ?? '') ?? [];
    const agent = (await store.agents.find(tenant, id))?.agent;
    const isSigned = agent && isSignedBy(agent.publicKey, path, request.headers[signatureHeader]?.toString());
    const reason = isSigned ? await refusalOf(deps, agent, { id: nonce, at: Number(at) }) : 'unsigned';
    if (!agent || reason) {
      if (agent) logger.warn({ tenant, agent: id, reason }, 'a database link failed authentication');
      return refuseUpgrade(socket, 401);
    }
    const worker = await store.agentTasks.workerOf(agent, task);
    if (worker === undefined || socket.destroyed) return refuseUpgrade(socket, 404);
    const recheck = async (): Promise<void> => {
      const current = (await store.agents.find(tenant, id))?.agent;
      if (current?.publicKey !== agent.publicKey || current.revokedAt !== undefined) socket.destroy();
    };
    const onError = (err: unknown): void =>
      logger.warn({ err, agent: id }, 'failed to recheck an agent; will retry');
    const timer = setInterval(() => recheck().catch(onError), recheckMs);
    socket.once('close', () => clearInterval(timer));
    forwardUpgrade(request, socket, head, new URL(`/links/${task}`, worker));
  };
  return {
    path: linkPath,
    handle: (request, socket, head) =>
      void relay(request, socket, head).catch((err: unknown) => {
        logger.error({ err }, 'failed to relay a database link');
        refuseUpgrade(socket, 503);
      }),
  };
};
