/** Simulates a load balancer and clients that retry, by wrapping `fetch` for requests to intake. */
import { setTimeout as wait } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';

export type Front = {
  /** The intake process that gets the requests. */
  target: string;
  /** Approvals whose signers are being held back. */
  held: Set<string>;
  releaseSigners: () => void;
};

export const openFront = (intake: string): Front => {
  const direct = fetch;
  const released = Promise.withResolvers<void>();
  const front: Front = { target: intake, held: new Set(), releaseSigners: released.resolve };
  vi.stubGlobal('fetch', async (url: string, init?: RequestInit): Promise<Response> => {
    if (!`${url}`.startsWith(`${intake}/v1/`) && !`${url}`.startsWith(`${intake}/auth/`))
      return direct(url, init);
    const approval = /approvals\/([^/]+)\/challenge$/.exec(url)?.[1];
    if (approval) {
      front.held.add(approval);
      await released.promise;
    }
    // The same request is repeated, with its idempotency key.
    for (const until = Date.now() + 300_000; ; await wait(250)) {
      const isLast = Date.now() > until;
      try {
        const response = await direct(url.replace(intake, front.target), {
          ...init,
          signal: AbortSignal.timeout(60_000),
        });
        await response.clone().arrayBuffer();
        if (response.status !== 503 || isLast) return response;
      } catch (error) {
        if (isLast) throw error;
      }
    }
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  return front;
};
