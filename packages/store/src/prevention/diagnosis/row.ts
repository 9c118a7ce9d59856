import type { Diagnosis } from '@perennial/domain/prevention/diagnosis/rules';

/** `{tenant}/{id}`. One that asked for a ticket has no `expiresAt`. */
export type DiagnosisRow = {
  _id: string;
  tenant: string;
  customer: string;
  expiresAt?: Date;
  diagnosis: Diagnosis;
};
