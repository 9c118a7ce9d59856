import type { Ready } from '@perennial/devstack/ready';

/** Calls the API of any release as the demo's lead. A text is sent as it is, with the given type. */
export const clientOf =
  ({ intake, keys }: Ready) =>
  async (method: string, path: string, body?: unknown, type = 'application/json') => {
    const response = await fetch(`${intake}/v1/${path}`, {
      method,
      headers: {
        'Authorization': `Bearer ${keys.lead}`,
        'Content-Type': type,
        'Idempotency-Key': crypto.randomUUID(),
        'X-Reason': 'test',
      },
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };
