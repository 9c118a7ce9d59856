/** The fields that every HTTP probe takes. None has a default, which would change signed plans and check sets. */
import { z } from 'zod';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { secretName } from '../../input/secret-name.ts';
import { httpMethods } from './rules.ts';

const malformedSecret =
  /\$\{(?:secret|env):(?![A-Z][A-Z0-9_]{0,62}\})|^(?:secret|env):(?![A-Z][A-Z0-9_]{0,62}$)/;
const template = (max: number) =>
  z
    .string()
    .max(max)
    .refine((text) => !malformedSecret.test(text), rule('input.secretName'));

const headerName = z
  .string()
  .regex(/^[A-Za-z0-9][\w-]{0,99}$/, rule('checkSet.headerName'))
  .refine(
    (name) => !/^(connection|content-length|transfer-encoding|upgrade)$/i.test(name),
    rule('checkSet.headerReserved'),
  );

const maxHeaders = 30;
const bodyText = template(20_000);
const bodyJson = z.record(z.string(), z.unknown()).transform((value) => JSON.stringify(value));
const status = z.int().min(100).max(599);

export const expectedStatus = z.union([status, z.array(status).min(1).max(50)]);

export const httpAuth = closed({
  headers: z
    .record(headerName, template(4_000).regex(/^[\t -~]*$/, rule('checkSet.headerValue')))
    .refine(
      (headers) => Object.keys(headers).length <= maxHeaders,
      rule('input.maxItems', { max: maxHeaders }),
    )
    .optional(),
  basicAuth: closed({
    user: z
      .string()
      .min(1)
      .max(200)
      .regex(/^[^:]+$/),
    password: secretName,
  }).optional(),
});

export const httpRequestFields = {
  method: z.enum(httpMethods).optional().describe('Default: GET, or POST with a body'),
  ...httpAuth.shape,
  body: z.union([bodyText, bodyJson.pipe(bodyText)]).optional(),
  followRedirects: z.boolean().optional().describe('Default: true, unless a redirect status is expected'),
  ca: z
    .string()
    .trim()
    .max(20_000)
    .refine(
      (text) => text.includes('-----BEGIN CERTIFICATE-----') && !text.includes('PRIVATE KEY'),
      rule('probe.ca'),
    )
    .optional()
    .describe('PEM certificates that this probe trusts, in place of the public authorities'),
};
