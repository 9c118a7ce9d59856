import type {
  ChangeContent,
  ChangeKind,
  ChangeRecord,
  ChangeState,
} from '@perennial/domain/delivery/change/rules';

export type ChangeOpening = {
  content: ChangeContent;
  author: ChangeRecord['author'];
  /** Epoch ms. */
  openedAt: number;
  request?: { key: string; bodyHash: string };
};

export type ChangeOpened =
  | { kind: 'created' | 'repeated'; record: ChangeRecord }
  /** The Idempotency-Key stands for another body. */
  | { kind: 'conflict' };

export type ChangeFilter = {
  state?: ChangeState;
  kind?: ChangeKind;
  customer?: string;
  /** Only those that repeat this one. */
  model?: string;
  limit: number;
  cursor?: string;
};
