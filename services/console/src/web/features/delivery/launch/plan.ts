/** Keeps, checks and starts the plan of a migration or an upgrade. */
import { useSessionStorage } from '@mantine/hooks';
import type { MigrationCheck, UpgradeCheck } from '@perennial/client/client';
import { postForm, problemOf } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import type { Finding } from './findings.tsx';

export type Kind = 'migration' | 'upgrade';

/** The text in the plan's editor. A plan names its secrets but never contains them, so it may be kept across a reload. */
export const useEditedPlan = (
  kind: Kind,
  site?: string,
): [plan: string, set: (text: string) => void, discard: () => void] => {
  const me = useMe();
  return useSessionStorage({
    key: `plan/${me.tenant}/${me.id}/${kind}${site ? `/${site}` : ''}`,
    defaultValue: '',
    getInitialValueInEffect: false,
  });
};

export type CheckedPlan = { plan: string; check?: MigrationCheck | UpgradeCheck; findings: Finding[] };

/** An invalid plan is refused with its errors, which are shown like findings. */
export const checkPlan = async (kind: Kind, plan: string): Promise<CheckedPlan> => {
  try {
    const check = await postForm(`/v1/${kind}s/check`, { body: { plan } });
    return { plan, check, findings: check.findings };
  } catch (error) {
    const errors = problemOf(error)?.errors;
    if (!errors?.length) throw error;
    return {
      plan,
      findings: errors.map((fault): Finding => ({ ...fault, level: 'error', isSchemaError: true })),
    };
  }
};

/** Returns the run's number. With the same key, a retry after a failed start finds the run that was already created. */
export const startRun = async (
  kind: Kind,
  body: { plan: string; ticket?: string | undefined },
  idempotencyKey: string,
): Promise<string> => {
  const { no } = await postForm(`/v1/${kind}s`, { body, idempotencyKey });
  await postForm(`/v1/${kind}s/{no}/start`, { params: { no }, body: {}, idempotencyKey });
  return no;
};
