import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setupFault } from '@perennial/connectors/database/source-error';
import { msg } from '@perennial/messages/message';

type Settings = { PERENNIAL_STAGING_URL?: string; PERENNIAL_STAGING_STARTER?: string };

/** Returns the URL of the installation's staging server, which a local stack may first have to download and start. */
export const builtInStaging = async (env: Settings): Promise<string> => {
  if (env.PERENNIAL_STAGING_URL) return env.PERENNIAL_STAGING_URL;
  if (!env.PERENNIAL_STAGING_STARTER) throw setupFault(msg('staging.notConfigured'));
  // An agent of its own has no outbound proxy and no timeout.
  const asked = request(env.PERENNIAL_STAGING_STARTER, { method: 'POST', agent: new Agent() }).end();
  const response: IncomingMessage = (await once(asked, 'response'))[0];
  const body = await text(response);
  if (response.statusCode !== 200) throw setupFault(msg('staging.notStarted', { why: body }));
  return body;
};
