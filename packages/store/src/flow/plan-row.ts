export type PlanRow = {
  /** `{tenant}/{hash}` */
  _id: string;
  tenant: string;
  hash: string;
  /** Canonical JSON: names of columns and codes may hold what a field's name in the store may not. */
  plan: string;
  text: string;
  createdAt: number;
  by: string;
};
