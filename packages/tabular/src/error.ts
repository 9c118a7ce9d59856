import { DomainError, invalid } from '@perennial/domain/errors';
import { type Message, messageOf, msg } from '@perennial/messages/message';

/** A file that cannot be read. It is a `request.invalid` with one fault, at `/file` or `/line N`. */
export class TableError extends DomainError {
  readonly fault: Message & { code: string; line?: number };

  constructor(code: string, message: Message, line?: number) {
    const fault = { code, ...message };
    const text = line === undefined ? message : msg('table.atLine', { line, cause: message });
    super('request.invalid', text, {
      errors: [{ path: line === undefined ? '/file' : `/line ${line}`, ...fault }],
    });
    this.fault = { ...fault, ...(line === undefined ? {} : { line }) };
  }
}

/** Where a value is, besides its row. `sheet` is set if the workbook has several. */
export type Place = { sheet?: string | undefined; heading?: string | undefined };

/** Starts the message with the sheet and the heading: `人员 / 工号: …`. The fault's other fields stay. */
export const placed = <Fault extends Message>({ sheet, heading }: Place, fault: Fault): Fault => {
  const cells = [sheet, heading].filter(Boolean).join(' / ');
  if (cells === '') return fault;
  return { ...fault, ...msg('workbook.at', { cells, cause: messageOf(fault) }) };
};

/** Names the sheet in any TableError that `read` throws. */
export const inSheet = <T>(sheet: string | undefined, read: () => T): T => {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof TableError) || sheet === undefined) throw error;
    const { code, line } = error.fault;
    throw new TableError(code, placed({ sheet }, messageOf(error.fault)), line);
  }
};

/** The error at the path `/SHEET`, for an import that reads several sheets. */
export const sheetError = (sheet: string, { fault, text }: TableError): DomainError =>
  invalid([{ path: `/${sheet}`, code: fault.code, ...text }]);
