/** Writes the API client's types from OpenAPI documents. The usual generators need the API of TypeScript 5. */
type Schema = {
  $ref?: string;
  type?: string | string[];
  enum?: unknown[];
  const?: unknown;
  anyOf?: Schema[];
  oneOf?: Schema[];
  allOf?: Schema[];
  items?: Schema;
  prefixItems?: Schema[];
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | boolean;
};
type Content = { content?: Record<string, { schema?: Schema }> };
type Operation = {
  parameters?: { name: string; in: string; required?: boolean; schema: Schema }[];
  requestBody?: Content;
  responses: Record<string, Content>;
};
export type Document = {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, Schema> };
};

const literal = (value: unknown): string => JSON.stringify(value).replaceAll('"', "'");

const fieldsOf = ({ properties = {}, required = [] }: Schema): string[] =>
  Object.entries(properties).map(
    ([name, schema]) =>
      `${/^[a-z]\w*$/i.test(name) ? name : literal(name)}${required.includes(name) ? '' : '?'}: ${typeOf(schema)}`,
  );

const objectText = (fields: string[]): string => `{ ${fields.join('; ')} }`;

const objectOf = (schema: Schema): string => {
  const { additionalProperties: rest } = schema;
  const fields = fieldsOf(schema);
  if (fields.length > 0) return objectText(fields);
  return `Record<string, ${typeof rest === 'object' ? typeOf(rest) : 'never'}>`;
};

const typeOf = (schema: Schema = {}): string => {
  const { $ref, type, items, prefixItems, allOf } = schema;
  const options =
    schema.anyOf ?? schema.oneOf ?? (Array.isArray(type) && type.map((one) => ({ ...schema, type: one })));
  if ($ref) return $ref.slice($ref.lastIndexOf('/') + 1);
  if (schema.const !== undefined) return literal(schema.const);
  if (schema.enum) return schema.enum.map(literal).join(' | ');
  if (options) return [...new Set(options.map((one) => typeOf(one)))].join(' | ');
  if (allOf)
    return allOf
      .map((one) => typeOf(one))
      .filter((one) => one !== 'unknown')
      .join(' & ');
  if (prefixItems) return `[${prefixItems.map((one) => typeOf(one)).join(', ')}]`;
  if (type === 'array') return /^\w+$/.test(typeOf(items)) ? `${typeOf(items)}[]` : `(${typeOf(items)})[]`;
  if (type === 'object') return objectOf(schema);
  return type === 'integer' ? 'number' : String(type ?? 'unknown');
};

const bodyOf = ({ content = {} }: Content): string | undefined =>
  Object.entries(content).map(([type, { schema }]) =>
    type === 'application/json' ? typeOf(schema) : 'Blob',
  )[0];

const operationOf = ({ parameters = [], requestBody, responses }: Operation): string => {
  const inQuery = parameters.filter((one) => one.in === 'query');
  const query = objectOf({
    properties: Object.fromEntries(inQuery.map(({ name, schema }) => [name, schema])),
    required: inQuery.filter(({ required }) => required).map(({ name }) => name),
  });
  return objectText([
    ...(inQuery.length > 0 ? [`query: ${query}`] : []),
    ...(requestBody ? [`body: ${bodyOf(requestBody)}`] : []),
    ...(parameters.some(({ name }) => name === 'If-Match') ? ['versioned: true'] : []),
    `response: ${bodyOf(Object.values(responses)[0] ?? {}) ?? 'undefined'}`,
  ]);
};

export const clientTypes = (documents: Document[]): string => {
  const schemas = new Map(documents.flatMap(({ components }) => Object.entries(components.schemas)));
  const operations = documents
    .flatMap(({ paths }) => Object.entries(paths))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, one]) => `  '${method} ${path}': ${operationOf(one)};`),
    );
  return [
    '// Generated from the OpenAPI documents by `npm run client`. Do not edit.',
    `export type Operations = {\n${operations.toSorted().join('\n')}\n};`,
    ...[...schemas].map(([name, schema]) => `export type ${name} = ${typeOf(schema)};`).toSorted(),
    '',
  ].join('\n');
};
