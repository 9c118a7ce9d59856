export interface DigestRepository {
  /** Vendors with a register of their own, in order. */
  tenants(): Promise<string[]>;
}
