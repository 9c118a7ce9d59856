export type PlanRow = {
  /** `{tenant}/{hash}` */
  _id: string;
  tenant: string;
  hash: string;
  /** Canonical JSON text, because column names and codes may be invalid as MongoDB field names. */
  plan: string;
  text: string;
  createdAt: number;
  by: string;
};
