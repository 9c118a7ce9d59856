/** Queries and downloads of the reporting service. */

import type { Problem } from '@perennial/client/client';
import type { AppRouter } from '@perennial/reporting/router/app-router';
import type { inferRouterInputs, inferRouterOutputs } from '@trpc/server';
import type { Cli } from '../cli.ts';
import { CliFailure } from '../failure.ts';
import { saveFile } from '../files/write.ts';
import { parseJson } from '../json.ts';
import { locale } from '../language.ts';
import { request, targetOf } from './api.ts';
import { failureOf } from './problem.ts';
import { open } from './send.ts';

type RouterInputs = inferRouterInputs<AppRouter>;
export type RouterOutputs = inferRouterOutputs<AppRouter>;

type Procedure = { [Router in 'reports' | 'sla']: `${Router}.${keyof RouterOutputs[Router] & string}` }[
  | 'reports'
  | 'sla'];
type At<Tree, P> = P extends `${infer Router extends keyof Tree & string}.${infer Name}`
  ? Tree[Router][Name & keyof Tree[Router]]
  : never;
export type Queried<P extends Procedure> = At<RouterOutputs, P>;

type TrpcError = {
  message: string;
  data?: Pick<Problem, 'errors' | 'requestId'> & { httpStatus: number; problem?: string };
};

/** Reports a tRPC error like the problem document of any other route. */
const asProblem = (error: unknown): never => {
  const refusal =
    error instanceof CliFailure ? parseJson<{ error?: TrpcError }>(error.json ?? '')?.error : undefined;
  if (refusal?.data === undefined) throw error;
  const { httpStatus, problem: code = '', errors = [], requestId = '' } = refusal.data;
  throw failureOf(httpStatus, JSON.stringify({ detail: refusal.message, code, errors, requestId }));
};

/** Returns the data of a tRPC query without its envelope. */
export const query = async <P extends Procedure>(
  cli: Cli,
  procedure: P,
  input: At<RouterInputs, P>,
): Promise<Queried<P>> => {
  const options = { query: { input: JSON.stringify(input) } };
  const reply = await request<{ result: { data: Queried<P> } }>(
    cli,
    'reporting',
    'GET',
    `/trpc/${procedure}`,
    options,
  ).catch(asProblem);
  return reply.body.result.data;
};

/** Saves an export, replacing any file of that name. */
export const download = async (
  cli: Cli,
  name: string,
  query: Record<string, string>,
  file: string,
): Promise<void> => {
  const response = await open({
    ...targetOf(cli, 'reporting'),
    path: `/exports/${name}`,
    query: { ...query, lang: locale() },
    signal: AbortSignal.any([cli.signal, AbortSignal.timeout(120_000)]),
  });
  await saveFile(cli, file, new Uint8Array(await response.arrayBuffer()));
};
