import type { JobAnswer } from '@perennial/domain/delivery/migration/job/answer';
import type { JobQuestion } from '@perennial/domain/delivery/migration/job/rules';
import type { Actor } from '@perennial/domain/scope/rules';

export type JobDraft = {
  id: string;
  question: JobQuestion;
  /** Number of the run it is about. */
  no?: string;
  customer?: string;
  reason?: string;
};

/** `repeated`: the same request exists under this ID. `conflict`: a different one does. */
export type JobPut = 'created' | 'repeated' | 'conflict';

export type StoredJob = {
  id: string;
  tenant: string;
  no?: string;
  by: Pick<Actor, 'id' | 'kind'>;
  question: JobQuestion;
  answer?: JobAnswer;
};
