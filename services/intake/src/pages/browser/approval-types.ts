/** As much of the API's answers as the step-up page shows. */
import type { Summary } from '@perennial/domain/platform/signature/rules';

export type Approval = {
  no: string;
  title: string;
  state: string;
  closed: boolean;
  waitsForMe: boolean;
  outdated?: string;
  customer: string;
  statement: { 'zh-CN': string; 'en': string };
  summary?: Summary;
  record: { type: string; id: string; version: number; hash: string };
  policy: { id: string; version: number };
  author: { id: string; name: string };
  deadline?: string;
  basis?: Record<'zh-CN' | 'en', readonly Fact[]>;
  missing: readonly { role: string; count: number }[];
  signatures: readonly { by: { name: string }; role: string; at: string; void?: object }[];
};

type Fact = { label: string; lines: readonly string[]; files?: readonly { name: string; path: string }[] };

export type Manifest = Pick<Approval, 'statement' | 'summary' | 'record' | 'policy'> & {
  signer: { id: string; name: string; role: string };
  onBehalfOf?: { name: string };
  meaning: string;
  verdict: string;
  reason?: string;
  authentication: string;
  credential?: string;
  at: string;
  workflow: { id: string; runId: string };
};

export type Challenge = {
  manifest: Manifest;
  hash: string;
  challenge: string;
  expiresAt: string;
  passkey?: { challenge: string; rpId: string; allowCredentials: { id: string }[] };
};

export type Passkey = { id: string; name: string };
