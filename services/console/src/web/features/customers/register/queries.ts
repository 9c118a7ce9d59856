/** Importing a file into a register. */
import {
  ApiError,
  type FieldError,
  type RegisterImport as ImportResult,
  type Query,
} from '@perennial/client/client';
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { api, problemOf, reasonHeader } from '../../../api/client.ts';

export type RegisterImport = {
  register: RegisterName;
  file: File;
  options: Query<'post', '/v1/registers/{name}/import'>;
};

export type { ImportResult };

/** Intake detects a workbook from its content. */
export const typeOf = ({ name }: File): string =>
  /\.json$/i.test(name) ? 'application/json' : /\.ya?ml$/i.test(name) ? 'application/yaml' : 'text/csv';

/** A form shows no path. A sheet's `/line 3/name` gives the line number, and a list's `/3/name` a prefix of the message. */
const located = (fault: FieldError): FieldError => {
  const [, line, column] = /^\/(?:line (\d+)|\d+)(?:\/(.*))?$/.exec(fault.path) ?? [];
  const prefix = column === undefined || line !== undefined ? '' : `${column}: `;
  return {
    ...fault,
    message: prefix + fault.message,
    ...(line === undefined ? {} : { line: Number(line) }),
  };
};

/** Without a reason it is a dry run. */
export const importRegister = async (
  { register, file, options }: RegisterImport,
  reason?: string,
): Promise<ImportResult> => {
  try {
    return await api.post('/v1/registers/{name}/import', {
      params: { name: register },
      query: { ...options, dryRun: `${reason === undefined}` },
      body: file,
      // The file was not made from a stored version.
      ifMatch: undefined,
      headers: { 'Content-Type': typeOf(file), ...reasonHeader(reason) },
    });
  } catch (error) {
    const problem = problemOf(error);
    if (!problem?.errors) throw error;
    throw new ApiError(problem.status, { ...problem, errors: problem.errors.map(located) });
  }
};
