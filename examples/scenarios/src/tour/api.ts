/** The running demo's API, as its engineer, its lead and its signers use it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Ready } from '@perennial/devstack/ready';
import type { Role } from '@perennial/domain/scope/rules';
import { callAs, isThere } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';

const approvalShape = z.object({ state: z.string(), signatures: z.array(z.object({ role: z.string() })) });
const challengeShape = z.object({ challenge: z.string(), manifest: z.object({ meaning: z.string() }) });
const credentialsShape = z.object({ password: z.string(), totp: z.string() });

export const demoApi = ({ intake, keys, demoLink }: Ready) => {
  if (!keys || !demoLink) throw new Error('the stack has no demo');
  const [engineer, lead] = [callAs(intake, keys.engineer), callAs(intake, keys.lead)];
  const { origin, hash } = new URL(demoLink);

  const asVisitor = async (path: string, token?: string): Promise<unknown> => {
    const response = await fetch(`${intake}/auth/demo/${path}`, {
      method: 'POST',
      headers: {
        Origin: origin,
        Cookie: `perennial_demo=${hash.slice(1)}`,
        ...(token && { Authorization: `Bearer ${token}` }),
      },
    });
    if (!response.ok) throw new Error(`POST /auth/demo/${path}: ${response.status} ${await response.text()}`);
    return response.json();
  };

  const signAs = async (role: Role, path: string): Promise<void> => {
    const { token } = z.object({ token: z.string() }).parse(await asVisitor(`sign-in/${role}`));
    const call = callAs(intake, token);
    const credentials = credentialsShape.parse(await asVisitor('credentials', token));
    const decision = { verdict: 'approve', reason: '演示程序代签 Signed by the demo' };
    const { challenge, manifest } = await call('POST', `${path}/challenge`, challengeShape, decision);
    await call('POST', `${path}/sign`, z.unknown(), { challenge, ...manifest, ...decision, ...credentials });
    await call('POST', '/auth/sign-out', z.unknown(), {});
  };

  /** Safe to repeat. */
  const sign = async (no: string, roles: readonly Role[]): Promise<void> => {
    while (!(await isThere({ call: lead }, no))) await sleep(500);
    const path = `/v1/approvals/${no}`;
    for (const role of roles) {
      const { state, signatures } = await lead('GET', path, approvalShape);
      if (state === 'pending' && !signatures.some((one) => one.role === role)) await signAs(role, path);
    }
  };

  return { engineer, lead, sign };
};

export type DemoApi = ReturnType<typeof demoApi>;
