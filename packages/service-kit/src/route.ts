/** Defines a route once: its permission, its request and response schemas, its OpenAPI operation and its handler. */
import type { Context } from 'hono';
import type { ContentfulStatusCode } from 'hono/utils/http-status';
import { z } from 'zod';
import type { App } from './app.ts';
import type { AppEnv } from './app-env.ts';
import { readBody, readQuery } from './body.ts';
import { declareRoute, type Method, type Permission } from './may-declare.ts';
import { reasonHeader, reasonQuery } from './reason.ts';
import { messageFields, model, type ViewOf } from './response.ts';
import { toResponse } from './to-response.ts';
import { type Versioned, versioned } from './versions.ts';

export const fieldErrorSchema = model('FieldError', {
  path: z.string().describe('A JSON pointer into the request'),
  code: z.string(),
  message: z.string(),
  ...messageFields,
  line: z.number().optional().describe('The line in a file, from 1'),
});

const problemSchema = z
  .looseObject({
    type: z.string(),
    title: z.string(),
    status: z.int(),
    code: z.string(),
    detail: z.string(),
    ...messageFields,
    requestId: z.string(),
    errors: z.array(fieldErrorSchema).optional(),
    plan: z.record(z.string(), z.unknown()).optional().describe('The new `TicketPlan` of an action'),
    allowed: z.array(z.string()).optional().describe('The commands that the record accepts now'),
    missing: z.array(z.string()).optional().describe('What the record needs before it accepts the command'),
  })
  .meta({ id: 'Problem' });

/** The schema of a JSON body, the media type of any other body, or null for no body. */
type ResponseBody = z.ZodType | `${string}/${string}` | null;

/**
 * The route's schemas, bound to one request. Input is validated when the handler reads it, so a handler that looks up
 * its record first reports 403 or 404 before 422.
 */
type BoundSchemas<Body, Query, Result> = {
  readBody: () => Promise<z.output<Body>>;
  readQuery: () => z.output<Query>;
  /**
   * For `byWorkflow`: call it after loading the record. It refuses a stale If-Match, and returns whether the workflow
   * must apply the edit to the loaded version only.
   */
  checkVersion: () => Promise<boolean>;
  /** Responds with the fields that `response` declares, and with instants at +08:00. */
  respond: (record: ViewOf<Result>, status?: ContentfulStatusCode) => Response;
};

type Route<Path extends string, Body, Query, Result> = Versioned & {
  method: Method;
  /** With parameters as Hono writes them: `/v1/tickets/:no`. */
  path: Path;
  /** Checked before the handler runs. */
  permission: Permission;
  summary: string;
  description?: string;
  tag: string;
  body?: Body;
  bodyType?: string;
  query?: Query;
  /** The body of every successful response. */
  response: Result;
  /** The media type of a file that a successful response can be instead. */
  orFile?: `${string}/${string}`;
  /** Descriptions of the responses, by status. Default: `{ 200: 'OK' }`. */
  statuses?: Record<number, string>;
  /** Takes an Idempotency-Key. */
  keyed?: boolean;
  /** Takes the audit reason from a header or the query, through `readReason` or `needReason`. */
  reason?: keyof typeof reasonNeeded;
  handle: (
    c: Context<AppEnv, Path>,
    schemas: BoundSchemas<Body, Query, Result>,
  ) => Promise<Response> | Response;
};

const idempotencyKey = z
  .string()
  .max(200)
  .optional()
  .describe('Repeating a request with the same key returns the first response. Another body gives 409.');

const ifMatchOf = (record: string): z.ZodType =>
  z
    .string()
    .optional()
    .describe(`The ETag of the record \`${record}\`. If it has changed since, the response is 409.`);

const etagHeader = {
  ETag: { description: 'The record’s version, for If-Match', schema: { type: 'string' } },
};

const reasonNeeded = { 'always': 'Required', 'if changed': 'Required when an existing record changes' };

const reasonOf = (needed: string): z.ZodType =>
  z
    .string()
    .optional()
    .describe(
      `The reason for the audit trail: percent-encoded UTF-8, at most 500 characters. ${needed}, here or as ?reason=.`,
    );

const parameter = /:(\w+)/g;

const problem = { 'application/problem+json': { schema: problemSchema } };

const fileOf = (type: string): object => ({ [type]: { schema: { type: 'string', format: 'binary' } } });

const contentOf = (body: ResponseBody, orFile?: string): object =>
  body === null
    ? {}
    : {
        content:
          typeof body === 'string'
            ? fileOf(body)
            : { 'application/json': { schema: body }, ...(orFile && fileOf(orFile)) },
      };

export const route = <
  Path extends string,
  Body extends z.ZodType,
  Query extends z.ZodObject,
  Result extends ResponseBody,
>(
  app: App,
  definition: Route<Path, Body, Query, Result>,
): void => {
  const { method, path, permission, summary, description, tag, body, keyed, reason, response } = definition;
  const {
    bodyType = 'application/json',
    query = reason && z.object(reasonQuery),
    statuses = { 200: 'OK' },
    record,
  } = definition;
  const headers = {
    ...(keyed && { 'Idempotency-Key': idempotencyKey }),
    ...(record && method !== 'get' && { 'If-Match': ifMatchOf(record) }),
    ...(reason && { [reasonHeader]: reasonOf(reasonNeeded[reason]) }),
  };
  const params = [...path.matchAll(parameter)].map(([, name]) => [name, z.string()]);
  const responses = Object.entries(statuses).map(([status, text]) => [
    status,
    {
      description: text,
      ...(record && !definition.byWorkflow && Number(status) < 400 && { headers: etagHeader }),
      ...(Number(status) < 400 ? contentOf(response, definition.orFile) : { content: problem }),
    },
  ]);
  const undeclared = (part: string): never => {
    throw new Error(`The route ${method} ${path} declares no ${part} schema`);
  };
  const responseSchema: z.ZodType | undefined = response instanceof z.ZodType ? response : undefined;
  declareRoute(app, method, path, permission);
  app.on(
    method,
    path,
    versioned(app, definition, async (c: Context<AppEnv, Path>, checkVersion) =>
      definition.handle(c, {
        checkVersion,
        readBody: () => readBody(c, body ?? undeclared('body')),
        readQuery: () => readQuery(c, definition.query ?? undeclared('query')),
        respond: (result, status) =>
          c.json(toResponse(responseSchema ?? undeclared('response'), result), status),
      }),
    ),
  );
  app.openAPIRegistry.registerPath({
    method,
    path: path.replaceAll(parameter, '{$1}'),
    summary,
    description,
    tags: [tag],
    security: [{ key: [] }],
    ...(typeof permission === 'string' && { 'x-permission': permission }),
    request: {
      ...(body && { body: { content: { [bodyType]: { schema: body } }, required: true } }),
      query,
      headers: z.object(headers),
      params: z.object(Object.fromEntries(params)),
    },
    responses: {
      ...Object.fromEntries(responses),
      default: { description: 'A problem document (RFC 9457)', content: problem },
    },
  });
};
