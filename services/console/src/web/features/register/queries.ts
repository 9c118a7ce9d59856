/** Importing a file into a register. */
import type { FieldFault } from '@perennial/domain/errors';
import type { RegisterName } from '@perennial/domain/register/schema';
import { ask, Problem } from '../../api/http.ts';

export type RegisterImport = { register: RegisterName; file: File; options: Record<string, string> };

export type ImportResult = {
  created: number;
  updated: number;
  unchanged: number;
  changes?: { id: string; field: string; old: unknown; new: unknown }[];
  ignored?: { message: string; zh: string }[];
  warnings?: FieldFault[];
  secrets?: Record<string, string>;
};

/** Intake tells a workbook from CSV by its bytes. */
const typeOf = ({ name }: File): string =>
  /\.json$/i.test(name) ? 'application/json' : /\.ya?ml$/i.test(name) ? 'application/yaml' : 'text/csv';

/** Moves a sheet's `/line 3/name` into the line number and the message, which are what a form shows. */
const located = (fault: FieldFault): FieldFault => {
  const [, line, column] = /^\/(?:line (\d+)|\d+)(?:\/(.*))?$/.exec(fault.path) ?? [];
  const prefix = column === undefined ? '' : `${column}: `;
  return {
    ...fault,
    message: prefix + fault.message,
    ...(fault.zh === undefined ? {} : { zh: prefix + fault.zh }),
    ...(line === undefined ? {} : { line: Number(line) }),
  };
};

/** Without a reason it is a dry run. */
export const importRegister = async (
  { register, file, options }: RegisterImport,
  reason?: string,
): Promise<ImportResult> => {
  const query = new URLSearchParams({ ...options, dryRun: `${reason === undefined}` });
  try {
    return await ask('POST', `/v1/registers/${register}/import?${query}`, {
      file: { content: file, type: typeOf(file) },
      ...(reason === undefined ? {} : { reason }),
    });
  } catch (error) {
    if (!(error instanceof Problem) || error.body.errors === undefined) throw error;
    throw new Problem(error.status, { ...error.body, errors: error.body.errors.map(located) });
  }
};
