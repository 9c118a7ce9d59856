import { isDeepStrictEqual } from 'node:util';
import type { App } from '@perennial/service-kit/app';
import { present } from '@perennial/service-kit/response';
import { z } from 'zod';

type Operation = Extract<App['openAPIRegistry']['definitions'][number], { type: 'route' }>['route'];

/** Returns how the response differs from what its operation declares, or undefined if it conforms. */
const mismatch = async ({ responses }: Operation, response: Response): Promise<string | undefined> => {
  const declared = responses[response.status] ?? (response.status >= 400 ? responses.default : undefined);
  if (!declared) return 'the status is not declared';
  const type = response.headers.get('content-type')?.split(';')[0];
  const content = 'content' in declared ? declared.content : undefined;
  if (!type || type === 'text/event-stream' || content?.['*/*'] || !content) return undefined;
  const media = content[type];
  if (!media) return `${type} is not declared`;
  if (!('schema' in media && media.schema instanceof z.ZodType)) return undefined;
  const body: unknown = await response.clone().json();
  const { error } = media.schema.safeParse(body);
  if (error) return z.prettifyError(error);
  return isDeepStrictEqual(present(media.schema, body), body)
    ? undefined
    : `it has fields that the schema lacks: ${JSON.stringify(body).slice(0, 2_000)}`;
};

/** Makes every request to the app throw if its response differs from the OpenAPI document. */
export const checkResponses = (app: App): App => {
  const operations = app.openAPIRegistry.definitions.flatMap((definition) => {
    if (definition.type !== 'route') return [];
    const { method, path } = definition.route;
    const pattern = new RegExp(`^${method} ${path.replaceAll(/\{\w+\}/g, '[^/]+')}$`, 'i');
    return [{ pattern, operation: definition.route }];
  });
  const { fetch } = app;
  app.fetch = async (request, ...rest) => {
    const response = await fetch(request, ...rest);
    const line = `${request.method} ${new URL(request.url).pathname}`;
    const found = operations.find(({ pattern }) => pattern.test(line));
    const fault = found && (await mismatch(found.operation, response));
    if (fault)
      throw new Error(`The ${response.status} response to ${line} differs from its schema: ${fault}`);
    return response;
  };
  return app;
};
