export type ProtectionJobKind = 'drill' | 'security-review';

/** `{kind}/{tenant}/{no}`. It is there until the record's workflow has finished. */
export type ProtectionJobRow = {
  _id: string;
  tenant: string;
  kind: ProtectionJobKind;
  no: string;
  state: 'queued';
  dueAt: number;
};
