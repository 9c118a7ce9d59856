import type { Text } from '@perennial/messages/message';
import type { ErrorCode, FieldFault } from '../../../errors.ts';
import type { JobKind, Jobs } from './rules.ts';

/** A failure that a retry would not fix. Contains no address or secret. */
export type JobProblem = Text & { code: ErrorCode; errors?: FieldFault[] };

export type JobAnswer<K extends JobKind = JobKind> = { ok: Jobs[K]['answers'] } | { problem: JobProblem };
