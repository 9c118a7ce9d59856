import type { AgentAnswer } from '@perennial/domain/delivery/upgrade/agent/task';
import type { SiteAgent } from './port.ts';

export type AgentRow = {
  /** `{tenant}/{id}` */
  _id: string;
  tenant: string;
  agent: SiteAgent;
  /** The vendor's private key towards it, wrapped. */
  wrapped: string;
  seenAt?: number;
  platform?: string;
};

export type AgentTaskRow = {
  _id: string;
  tenant: string;
  agent: string;
  state: 'open' | 'answered';
  /** As JSON: names of variables may hold what a field's name in the store may not. */
  task: string;
  /** Of a database link: the URL at which intake reaches the worker that waits for it. */
  worker?: string;
  /** The first task of an agent is told first. */
  givenAt: number;
  /** Somebody waits for it until then. */
  until: number;
  heardAt: number;
  answer?: AgentAnswer;
  /** A Date, for only dates expire by themselves. */
  forgetAt: Date;
};

export const agentOf = ({ agent, seenAt, platform }: AgentRow): SiteAgent => ({
  ...agent,
  ...(seenAt === undefined ? {} : { seenAt }),
  ...(platform && { platform }),
});
