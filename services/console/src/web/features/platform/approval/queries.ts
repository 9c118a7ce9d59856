/** Queries and commands of approvals. The content to sign comes from intake and is sent back unchanged. */
import type { Approval, Body, Challenge, Passkey } from '@perennial/client/client';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { api, postDynamicForm, postForm } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { mayPass, statusOf } from '../../../api/reporting.ts';

export type { Approval, Challenge, Passkey };

const all = ['approvals'] as const;

export const approvalQuery = (no: string) =>
  queryOptions({
    queryKey: [...all, 'one', no],
    queryFn: ({ signal }) => api.get('/v1/approvals/{no}', { params: { no }, signal }),
    // A record links to its approval a moment before the approval's workflow has stored it.
    retry: (times, error) => times < 3 && (statusOf(error) === 404 || mayPass(error)),
  });

/** All approvals of one ticket, run or change, oldest first. */
export const ofSubjectQuery = ({ type, id }: Approval['subject']) =>
  queryOptions({
    queryKey: [...all, 'subject', type, id],
    queryFn: ({ signal }) =>
      fetchAllPages((page) =>
        api.get('/v1/approvals', { query: { subject: `${type}/${id}`, limit: 200, ...page }, signal }),
      ),
  });

export const passkeysQuery = queryOptions({
  queryKey: ['passkeys'],
  queryFn: ({ signal }) => api.get('/auth/passkeys', { signal }).then(({ items }) => items),
});

export type Asked = Omit<NonNullable<Body<'post', '/v1/approvals/{no}/challenge'>>, 'authentication'>;

export const askChallenge = (no: string, asked: Asked): Promise<Challenge> =>
  api.post('/v1/approvals/{no}/challenge', {
    params: { no },
    body: { ...asked, ...(asked.credential === undefined ? {} : { authentication: 'passkey' }) },
  });

/** Returns undefined if the user cancels or the device times out. */
const answerOf = async (options: PublicKeyCredentialRequestOptionsJSON): Promise<object | undefined> => {
  const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(options);
  const found = await navigator.credentials.get({ publicKey }).catch(() => null);
  return found instanceof PublicKeyCredential ? found.toJSON() : undefined;
};

export type Proof = { password: string; totp: string } | 'passkey';

/** Returns undefined, and sends nothing, if the passkey does not respond. */
export const sign = async (
  no: string,
  { manifest, challenge, passkey }: Challenge,
  proof: Proof,
): Promise<Approval | undefined> => {
  const proven = proof === 'passkey' ? passkey && { assertion: await answerOf(passkey) } : proof;
  if (!proven || ('assertion' in proven && proven.assertion === undefined)) return undefined;
  const { verdict, meaning, reason, purpose } = manifest;
  const body = { challenge, verdict, meaning, ...(reason === undefined ? {} : { reason }), ...proven };
  return postForm(`/v1/approvals/{no}/${purpose === 'approve' ? 'sign' : purpose}`, { params: { no }, body });
};

export const useApprovalCommand = (no: string) => {
  const client = useQueryClient();
  const refresh = () => client.invalidateQueries({ queryKey: all });
  return {
    refresh,
    give: async (name: 'revoke' | 'delegate', body: object, key: string): Promise<Approval> => {
      const after = await postDynamicForm(`/v1/approvals/{no}/${name}`, {
        params: { no },
        body,
        idempotencyKey: key,
      });
      await refresh();
      return after;
    },
  };
};
