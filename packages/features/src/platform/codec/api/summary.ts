/** The URL of a summary in Temporal UI contains the run id, which continue-as-new changes. This route looks it up. */
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { credentialOf } from '@perennial/service-kit/credential';
import { route } from '@perennial/service-kit/route';
import { parseWorkflowId } from '@perennial/temporal/ids';
import { z } from 'zod';
import type { AuthRoutes } from '../../identity/api/index.ts';
import { summaryPath, temporalLinks } from './links.ts';

export const summaryRoute: AuthRoutes = (app, { store, urls, now, latestRun }) =>
  route(app, {
    method: 'get',
    path: summaryPath,
    permission: { public: 'a browser without a session is sent to the sign-in page' },
    tag: 'Codec',
    summary: 'Open a workflow’s summary in Temporal UI',
    query: z.object({ workflow: z.string().max(400).describe('The workflow’s id') }),
    response: null,
    statuses: {
      302: 'Redirect to Temporal UI, or to the sign-in page',
      404: 'The user is not of the vendor’s staff, or TEMPORAL_UI_URL is not set',
    },
    handle: async (c, { readQuery }) => {
      const { workflow } = readQuery();
      const token = credentialOf(c)?.text;
      const session = token === undefined ? undefined : await store.identity.sessions.find(token);
      if (!session?.enrolled || session.revokedAt !== undefined || session.endsAt <= now()) {
        const next = `${summaryPath}?${new URLSearchParams({ workflow })}`;
        return c.redirect(`/sign-in?${new URLSearchParams({ next })}`);
      }
      const { temporal } = temporalLinks(urls, workflow);
      if (!temporal || session.customer !== undefined || parseWorkflowId(workflow)?.tenant !== session.tenant)
        throw notFound(msg('record.notFound', { id: workflow }));
      const runId = await latestRun?.(workflow);
      return c.redirect(runId ? `${temporal}/${runId}/user-metadata` : temporal);
    },
  });
