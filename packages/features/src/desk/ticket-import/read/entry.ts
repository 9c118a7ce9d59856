/** What the readers of all file formats produce. */
import type { FieldFault } from '@perennial/domain/errors';
import { isObject } from '@perennial/domain/input/is-object';
import type { Message } from '@perennial/messages/message';

/** One ticket in the exchange format, not yet validated, with its attachments still as paths or content. */
export type Entry = {
  line: number;
  /** How much of the file has been read, from 0 to 1. */
  progress: number;
  ticket: Record<string, unknown>;
  errors: FieldFault[];
  /** Adds the sheet and the column's heading to an error of this ticket, the server's included. Absent for NDJSON. */
  locate?: ((fault: FieldFault) => FieldFault) | undefined;
};

/** `line` is absent for a warning about the whole file. */
export type Warn = (message: Message, line?: number) => void;

export const objectsIn = (value: unknown): Record<string, unknown>[] =>
  Array.isArray(value) ? value.filter(isObject) : [];
