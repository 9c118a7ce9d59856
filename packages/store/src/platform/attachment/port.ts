export type Attachment = { sha256: string; bytes: number; type: string; name?: string; createdAt: number };
