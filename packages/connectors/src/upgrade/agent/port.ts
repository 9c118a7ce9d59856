import type { AgentAnswer, AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';

/** One agent's task queue. */
export type AgentBox = {
  /** Rejects if the site has no such active agent. */
  give: (task: AgentTask) => Promise<void>;
  /** Must be polled while waiting. `silentMs`: time since the task's last activity. */
  look: (task: string) => Promise<{ answer?: AgentAnswer; silentMs: number }>;
};
