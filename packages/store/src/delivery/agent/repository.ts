import { newKeyPair, signText } from '@perennial/domain/delivery/upgrade/agent/keys';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { masterKeyNeeded } from '../../platform/secret/key-ring.ts';
import type { Wrapper } from '../../platform/secret/wrap.ts';
import type { SiteAgent } from './port.ts';
import { agentOf } from './row.ts';

const binding = ({ tenant, id }: Pick<SiteAgent, 'tenant' | 'id'>) =>
  ({ purpose: 'agent-key', tenant, id }) as const;

export const agentRepository = ({ rows, transact, now }: StoreContext, wrapper: Wrapper | undefined) => {
  const note = async (session: Session, scope: Scope, agent: SiteAgent, action: string, reason?: string) => {
    const { id, customer, rev } = agent;
    const noted = { type: 'site-agent', id, customer, action, at: now(), rev, reason, record: agent };
    await appendAudit(rows, session, [entryOf(scope, noted)]);
  };
  return {
    /**
     * With new keys: `privateKey` is the agent's and not kept, `vendorKey` is what it judges us by. One that was revoked may be
     * registered again. @throws DomainError `register.conflict` while it is there
     */
    register: (
      scope: Scope,
      { id, site, customer }: Pick<SiteAgent, 'id' | 'site' | 'customer'>,
    ): Promise<{ agent: SiteAgent; privateKey: string; vendorKey: string }> =>
      transact(async (session) => {
        const { tenant } = scope;
        const _id = tenantKey(tenant, id);
        const old = await rows.agents.findOne({ _id }, { session });
        if (old && old.agent.revokedAt === undefined)
          throw new DomainError(
            'register.conflict',
            msg('agent.registeredElsewhere', { id, site: old.agent.site }),
          );
        const [theirs, ours] = [newKeyPair(), newKeyPair()];
        const rev = (old?.agent.rev ?? 0) + 1;
        const agent = { tenant, id, site, customer, publicKey: theirs.publicKey, createdAt: now(), rev };
        const wrapped = masterKeyNeeded(wrapper).wrap(binding(agent), Buffer.from(ours.privateKey));
        await rows.agents.replaceOne({ _id }, { tenant, agent, wrapped }, { session, upsert: true });
        await note(session, scope, agent, 'site-agent.registered');
        return { agent, privateKey: theirs.privateKey, vendorKey: ours.publicKey };
      }),
    /** Undefined where there is none. */
    revoke: (scope: Scope, id: string, reason: string): Promise<SiteAgent | undefined> =>
      transact(async (session) => {
        const _id = tenantKey(scope.tenant, id);
        const row = await rows.agents.findOne({ _id }, { session });
        if (!row || (scope.customer !== undefined && row.agent.customer !== scope.customer)) return undefined;
        if (row.agent.revokedAt !== undefined) return agentOf(row);
        const agent = { ...row.agent, revokedAt: now(), rev: row.agent.rev + 1 };
        const { _id: __, ...rest } = row;
        await rows.agents.replaceOne({ _id }, { ...rest, agent }, { session });
        await note(session, scope, agent, 'site-agent.revoked', reason);
        return agentOf({ ...row, agent });
      }),
    async list({ tenant, customer }: Scope): Promise<SiteAgent[]> {
      const found = (await rows.agents.find({ tenant }).sort({ _id: 1 }).toArray()).map(agentOf);
      return found.filter((agent) => customer === undefined || agent.customer === customer);
    },
    /** Scope-free, for whoever judges its messages; `sign` does so with the vendor's key for it. */
    async find(
      tenant: string,
      id: string,
    ): Promise<{ agent: SiteAgent; sign: (text: string) => string } | undefined> {
      const row = await rows.agents.findOne({ _id: tenantKey(tenant, id) });
      if (!row) return undefined;
      const sign = (text: string): string =>
        signText(
          text,
          Buffer.from(masterKeyNeeded(wrapper).unwrap(binding(row.agent), row.wrapped)).toString(),
        );
      return { agent: agentOf(row), sign };
    },
    async seen({ tenant, id }: SiteAgent, at: number, platform: string = ''): Promise<void> {
      await rows.agents.updateOne({ _id: tenantKey(tenant, id) }, { $set: { seenAt: at, platform } });
    },
  };
};

export type AgentRepository = ReturnType<typeof agentRepository>;
