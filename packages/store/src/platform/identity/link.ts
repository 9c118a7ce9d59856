export type Link = {
  id: string;
  tenant: string;
  person: string;
  /** An administrator requests a `reset`. Anybody can request a `recovery`, so using one needs the second factor. */
  purpose: 'invitation' | 'reset' | 'recovery';
  email: string;
  customer?: string;
  /** Of a reset or recovery: the account whose secrets are set anew. */
  account?: string;
  createdBy: string;
  createdAt: number;
  expiresAt: number;
  usedAt?: number;
};
