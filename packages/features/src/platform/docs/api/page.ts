/** Renders an OpenAPI document as one page: routes by tag, then the named schemas that they refer to. */
import { html, raw } from 'hono/html';
import { z } from 'zod';

const operation = z.looseObject({
  summary: z.string().default(''),
  description: z.string().default(''),
  tags: z.array(z.string()).default([]),
});
const shape = z.looseObject({
  paths: z.record(z.string(), z.record(z.string(), operation)),
  components: z.looseObject({ schemas: z.record(z.string(), z.unknown()) }),
});

const style = `
  body { font: 15px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; color: #1c2430; }
  h2 { margin-top: 2.5rem; border-bottom: 1px solid #d5dae2; }
  code, pre { font: 13px/1.45 ui-monospace, monospace; }
  pre { background: #f4f6f9; padding: .8rem; overflow-x: auto; border-radius: 6px; }
  b { display: inline-block; min-width: 4.2rem; color: #0b5cad; }
  details { margin: .15rem 0; } summary { cursor: pointer; padding: .2rem 0; } summary span { color: #5a6675; }
  @media (prefers-color-scheme: dark) { body { background: #12161c; color: #dfe5ee; } pre { background: #1c222b; } b { color: #6fb3ff; } }`;

type Route = { method: string; path: string } & z.output<typeof operation>;

/** Splitting by a group leaves the schemas' names at the odd positions. */
const code = (value: unknown) =>
  html`<pre>${JSON.stringify(value, null, 2)
    .split(/#\/components\/schemas\/(\w+)/)
    .map((part, i) => (i % 2 === 0 ? part : html`<a href="#${part}">${part}</a>`))}</pre>`;

const routeOf = ({ method, path, summary, description, parameters, requestBody, responses }: Route) =>
  html`<details><summary><b>${method.toUpperCase()}</b> <code>${path}</code> <span>${summary}</span></summary>
    <p>${description}</p>${code({ parameters, requestBody, responses })}</details>`;

// A link to an element inside `details` unfolds it.
const schemaOf = ([name, schema]: [string, unknown]) =>
  html`<details><summary><code>${name}</code></summary><div id="${name}">${code(schema)}</div></details>`;

export const docsPage = (document: unknown, self: string): string => {
  const { paths, components } = shape.parse(document);
  const routes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, o]): Route => ({ method, path, ...o })),
  );
  const tags = [...new Set(routes.flatMap((r) => r.tags))];
  const example = `curl -s ${self}/v1/tickets -H "Authorization: Bearer $KEY" -H 'Content-Type: application/json' \\
  -d '{"title":"Picking list empty","description":"No orders since 08:40","module":"inventory","site":"acme-shanghai",
       "impact":"site","urgency":"critical","requester":{"name":"Wang Fang"}}'`;
  return `${html`<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Perennial API</title>
    <meta name="viewport" content="width=device-width"><style>${raw(style)}</style></head><body>
    <h1>Perennial intake API</h1><p>Every request needs an API key. For example, to open a ticket:</p><pre>${example}</pre>
    <p>OpenAPI document: <a href="/openapi.json">/openapi.json</a></p>
    ${tags.map((tag) => html`<section><h2>${tag}</h2>${routes.filter((r) => r.tags.includes(tag)).map(routeOf)}</section>`)}
    <section><h2>Schemas</h2>${Object.entries(components.schemas).map(schemaOf)}</section></body></html>`}`;
};
