/** The tasks of a site agent, and its answers. */

import type { ProbeResult } from '../../../prevention/probe/rules.ts';
import type { ReachedDatabase } from '../../site-data/identity.ts';
import type { SurveyAnswer, SurveyRequest } from '../../site-survey/schema.ts';
import type { Measurement } from '../health/rules.ts';
import type { Probe } from '../plan/rules.ts';
import type { Order, OrderOutcome, Question, QuestionAnswer, SiteFacts } from '../target/rules.ts';
import type { ToolCall, ToolResults } from './tool-call.ts';

/** A probe of the signed plan. `whole` asks for a digest of the entire result. `url` is the site's, from the register. */
export type ProbeWork = {
  kind: 'probe';
  planHash: string;
  probe: Probe;
  whole: boolean;
  env: Record<string, string>;
  url?: string | undefined;
};

export type AgentWork =
  | ProbeWork
  | { kind: 'tool'; planHash: string; call: ToolCall }
  | { kind: 'execute'; order: Order }
  | { kind: 'ask'; question: Question }
  | { kind: 'facts' }
  /** Asks which databases the agent's own file leads to. */
  | { kind: 'identity' }
  /** With the hash of a signed plan, it may look at that plan's paths outside the agent's folder. */
  | { kind: 'survey'; request: SurveyRequest; planHash?: string | undefined }
  /** Carries a migration's connections to a database server that the agent's own file names. */
  | { kind: 'link'; host: string; port: number; database?: string | undefined }
  /** Names a check of the signed set. The probe itself is never sent. */
  | { kind: 'check'; setHash: string; id: string; inputs: string[] };

/** Resent until answered. The site's journal prevents a step from running twice. */
export type AgentTask = {
  id: string;
  work: AgentWork;
  /** The upgrade in whose scratch copy the work is done. */
  scratch?: string | undefined;
};

/** The task's kind determines which field is set. `notPlanned`: the task is not in the supplied plan. */
export type AgentAnswer = {
  id: string;
  outcome?: OrderOutcome;
  answer?: QuestionAnswer;
  facts?: SiteFacts;
  databases?: ReachedDatabase[];
  surveyed?: SurveyAnswer;
  probed?: ProbeResult;
  results?: Partial<ToolResults>;
  measured?: Measurement;
  /** The agent's file names no database for an SQL probe. */
  noDatabase?: boolean;
  refused?: string;
  notPlanned?: boolean;
  unavailable?: string;
};
