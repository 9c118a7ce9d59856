/** 32 bytes for AES-256; ids are unique over all tenants: `{tenant}.{number}`. */
export type DataKey = { readonly id: string; readonly tenant: string; readonly bytes: Uint8Array };

/** One request to see payloads in clear. Of what they hold, nothing. */
export type Decode = {
  /** Of Temporal, as the caller named it. */
  namespace: string;
  /** How many were sent. */
  payloads: number;
  /** Ids of the keys they were sealed with. */
  keys: string[];
};

/** What may be said of a secret: everything but its value. */
export type NamedSecret = {
  name: string;
  /** Of this value, epoch ms. */
  createdAt: number;
  /** Id of whoever put this value. */
  by: string;
  /** 1 for the first value under the name. */
  rev: number;
};
