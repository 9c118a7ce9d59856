import type {
  Artefact,
  Release,
  ReleaseKind,
  ReleaseRef,
  ReleaseState,
} from '@perennial/domain/release/rules';
import type { Scope } from '@perennial/domain/scope/rules';

export interface ReleaseRepository {
  /**
   * Replaces a draft, or corrects a published release that no upgrade uses yet. Both need a reason.
   * @throws DomainError `register.conflict` if a published release cannot be corrected or has no reason, `request.invalid`
   * if it would wait for itself, or a draft changes without a reason.
   */
  put(
    scope: Scope,
    release: Release,
    reason: string | undefined,
  ): Promise<{ outcome: 'created' | 'updated' | 'unchanged'; release: Release }>;
  /** Customers are shown no drafts, and no `fixes`. */
  get(scope: Scope, ref: ReleaseRef): Promise<Release | undefined>;
  /** By product, the newest version first. */
  list(
    scope: Scope,
    filter?: { product?: string; kind?: ReleaseKind; state?: ReleaseState },
  ): Promise<Release[]>;
  /** No upgrade to it begins any more. Undefined where there is no such release. @throws DomainError `register.conflict` for a draft */
  withdraw(scope: Scope, ref: ReleaseRef, reason: string): Promise<Release | undefined>;
}

/** `complete`: all bytes have arrived, and have the hash. */
export type ArtefactUpload = { received: number; complete: boolean };

export interface ArtefactRepository {
  upload(tenant: string, sha256: string): Promise<ArtefactUpload>;
  part(tenant: string, sha256: string, offset: number): Promise<Buffer | undefined>;
  /** @throws DomainError `request.invalid` for a part out of order, or a file with another hash. */
  putPart(scope: Scope, artefact: Artefact, offset: number, data: Buffer): Promise<ArtefactUpload>;
}
