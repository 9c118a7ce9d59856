import type { App } from './app.ts';
import { declareRoute } from './may-declare.ts';

type Document = ReturnType<App['getOpenAPI31Document']>;

export const publicDocs = { public: 'describes the API and has no tenant data' };

/** A request may give a duration as text. The named schemas are responses, which always have the number. */
const withNumericDurations = (document: Document): Document => ({
  ...document,
  components: JSON.parse(JSON.stringify(document.components), (_, schema) => {
    if (!schema?.['x-duration']) return schema;
    const { anyOf, 'x-duration': _mark, ...rest } = schema;
    return { ...anyOf[0], ...rest };
  }),
});

/** The generator leaves the flag of `/^…$/u` in the pattern, which then matches nothing. */
const withoutRegexFlags = (document: Document): Document =>
  JSON.parse(JSON.stringify(document), (name, value) =>
    name === 'pattern' && typeof value === 'string' ? value.replace(/\$\/u$/, '$') : value,
  );

/** Serves `/openapi.json`. Returns a function that builds the document, once all routes are added. */
export const serveOpenApi = (app: App, title: string, about: string, url = '/'): (() => Document) => {
  app.openAPIRegistry.registerComponent('securitySchemes', 'key', {
    type: 'http',
    scheme: 'bearer',
    description: 'An API key',
  });
  const description = `${about} Errors are RFC 9457 problem documents with a stable \`code\`.`;
  const head = { openapi: '3.1.0', info: { title, version: '1', description }, servers: [{ url }] };
  let built: Document | undefined;
  const document = (): Document => {
    built ??= withoutRegexFlags(withNumericDurations(app.getOpenAPI31Document(head)));
    return built;
  };
  declareRoute(app, 'get', '/openapi.json', publicDocs);
  app.get('/openapi.json', (c) => c.json<object>(document()));
  return document;
};
