import type { PartQuery, UploadedFile } from '@perennial/domain/migration/upload/parts';
import type { Scope } from '@perennial/domain/scope/rules';

export interface SourceUploadRepository {
  /** Ordered by upload and name. */
  list(tenant: string, upload?: string): Promise<UploadedFile[]>;
  /** A part without `id` starts the file, and replaces one of the same name. */
  putPart(scope: Scope, part: PartQuery & { upload: string }, data: Buffer): Promise<UploadedFile>;
  read(tenant: string, file: UploadedFile): Promise<AsyncIterable<Buffer>>;
  /** Returns the files that were removed. @throws DomainError `retention.onHold` */
  remove(scope: Scope, upload: string, reason: string): Promise<UploadedFile[]>;
}
