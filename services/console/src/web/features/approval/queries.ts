/** Approvals: what waits, what was decided, and signing. What is signed comes from intake and goes back as it came. */
import type { Manifest, Purpose, Verdict } from '@perennial/domain/signature/rules';
import type { approvalView } from '@perennial/intake/features/approval/view';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { ask, askAll } from '../../api/http.ts';

export type Approval = ReturnType<typeof approvalView>;

const path = (no: string): string => `/v1/approvals/${encodeURIComponent(no)}`;
const all = ['approvals'] as const;

export const waitingQuery = queryOptions({
  queryKey: [...all, 'waiting'],
  queryFn: ({ signal }) => askAll<Approval>('/v1/approvals?waitingFor=me&limit=200', signal),
});

export const pendingQuery = queryOptions({
  queryKey: [...all, 'pending'],
  queryFn: ({ signal }) => askAll<Approval>('/v1/approvals?state=pending&limit=200', signal),
});

export const approvalQuery = (no: string) =>
  queryOptions({
    queryKey: [...all, 'one', no],
    queryFn: ({ signal }) => ask<Approval>('GET', path(no), { signal }),
  });

/** Everything that was ever asked for about the same ticket, run or change; oldest first. */
export const ofSubjectQuery = ({ type, id }: Approval['subject']) =>
  queryOptions({
    queryKey: [...all, 'subject', type, id],
    queryFn: ({ signal }) =>
      askAll<Approval>(`/v1/approvals?subject=${encodeURIComponent(`${type}/${id}`)}&limit=200`, signal),
  });

export type Passkey = { id: string; name: string };
export const passkeysQuery = queryOptions({
  queryKey: ['passkeys'],
  queryFn: async ({ signal }) => (await ask<{ items: Passkey[] }>('GET', '/auth/passkeys', { signal })).items,
});

export type Asked = { purpose: Purpose; verdict: Verdict; reason?: string; credential?: string };

/** `passkey`: how the browser has to ask for the one that answers. */
export type Challenge = {
  manifest: Manifest;
  hash: string;
  challenge: string;
  expiresAt: string;
  passkey?: PublicKeyCredentialRequestOptionsJSON;
};

export const askChallenge = (no: string, { credential, ...asked }: Asked): Promise<Challenge> =>
  ask('POST', `${path(no)}/challenge`, {
    body: { ...asked, ...(credential === undefined ? {} : { authentication: 'passkey', credential }) },
  });

/** The device was not touched in time, or the person said no: undefined. */
const answerOf = async (options: PublicKeyCredentialRequestOptionsJSON): Promise<object | undefined> => {
  const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(options);
  const found = await navigator.credentials.get({ publicKey }).catch(() => null);
  return found instanceof PublicKeyCredential ? found.toJSON() : undefined;
};

export type Proof = { password: string; totp: string } | 'passkey';

/** Undefined where the passkey has not answered: nothing was sent. */
export const sign = async (
  no: string,
  { manifest, challenge, passkey }: Challenge,
  proof: Proof,
): Promise<Approval | undefined> => {
  const proven = proof === 'passkey' ? passkey && { assertion: await answerOf(passkey) } : proof;
  if (!proven || ('assertion' in proven && proven.assertion === undefined)) return undefined;
  const { verdict, meaning, reason, purpose } = manifest;
  const body = { challenge, verdict, meaning, ...(reason === undefined ? {} : { reason }), ...proven };
  return ask('POST', `${path(no)}/${purpose === 'approve' ? 'sign' : purpose}`, { body });
};

/** Whoever changes an approval leaves nothing old on the page. */
export const useApprovalCommand = (no: string) => {
  const client = useQueryClient();
  const refresh = () => client.invalidateQueries({ queryKey: all });
  return {
    refresh,
    give: async (name: 'revoke' | 'delegate', body: object, key: string): Promise<Approval> => {
      const after = await ask<Approval>('POST', `${path(no)}/${name}`, { body, key });
      await refresh();
      return after;
    },
  };
};
