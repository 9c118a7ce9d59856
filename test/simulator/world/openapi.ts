/** The routes of the product, as its OpenAPI document describes them. */
import type { Json } from '../json.ts';

/** The part of JSON Schema that the document uses. */
export type Schema = {
  $ref?: string;
  type?: string | string[];
  enum?: Json[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  properties?: Record<string, Schema>;
  required?: string[];
  items?: Schema;
  minItems?: number;
  maxItems?: number;
  format?: string;
  pattern?: string;
  minimum?: number;
  maximum?: number;
};

type Parameter = { name: string; in: string; required?: boolean };

type Document = {
  paths: Record<
    string,
    Record<
      string,
      {
        'tags'?: string[];
        'x-permission'?: string;
        parameters?: Parameter[];
        requestBody?: { content: Record<string, { schema?: Schema }> };
      }
    >
  >;
  components: { schemas: Record<string, Schema> };
};

export type Operation = {
  /** Such as `POST /v1/tickets/{no}/hold`. */
  route: string;
  method: string;
  path: string;
  tag: string;
  /** Absent for a public route. */
  permission: string | undefined;
  parameters: Parameter[];
  body: Schema | undefined;
};

/** Requests have no recursive schemas in the areas that the simulator plays, so a depth limit loses nothing. */
const inlined = (schema: Schema, named: Record<string, Schema>, depth = 3): Schema =>
  JSON.parse(JSON.stringify(schema), (_, part: Schema | null) => {
    const target = part?.$ref && depth > 0 ? named[part.$ref.split('/').at(-1) ?? ''] : undefined;
    return target ? inlined(target, named, depth - 1) : part;
  }) as Schema;

export const readOperations = async (service: string): Promise<Map<string, Operation>> => {
  const { paths, components } = (await (await fetch(`${service}/openapi.json`)).json()) as Document;
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([name, described]): Operation => {
      const { tags: [tag = ''] = [], parameters = [], requestBody, 'x-permission': permission } = described;
      const method = name.toUpperCase();
      const schema = requestBody?.content['application/json']?.schema;
      const body = schema && inlined(schema, components.schemas);
      return { route: `${method} ${path}`, method, path, tag, permission, parameters, body };
    }),
  );
  return new Map(operations.map((one) => [one.route, one]));
};

export const takes = ({ parameters }: Operation, name: string): boolean =>
  parameters.some((one) => one.name === name);

export const fillPath = (path: string, params: Record<string, string>): string =>
  path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(params[name] ?? ''));
