import type { ChangeNotice, NoticeDraft, NoticeSubject } from '@perennial/domain/change-notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';

export type NoticeLetters = 'told' | 'escalated' | 'called-off';

export interface ChangeNoticeRepository {
  /** The same content again answers the notice that was given. The `change-notice` workflow sends it. */
  give(scope: Scope, draft: NoticeDraft): Promise<ChangeNotice>;
  /** Every notice of a change, one for each customer and content. */
  ofSubject(scope: Scope, subject: NoticeSubject): Promise<ChangeNotice[]>;
  /** Undefined when absent or outside the scope. */
  get(scope: Scope, no: string): Promise<ChangeNotice | undefined>;
  /** By number, the newest first. `silent`: those nobody has acknowledged. */
  list(
    scope: Scope,
    filter: { customer?: string; silent?: boolean; limit: number; cursor?: string },
  ): Promise<Page<ChangeNotice>>;
  /** Once; again answers what was said first. Undefined when absent or outside the scope. */
  acknowledge(
    scope: Scope,
    no: string,
    how: { at: number; note?: string },
  ): Promise<ChangeNotice | undefined>;
  /** Cancels the change, or with `sites` what is left of it. Its recipients are notified, and need not acknowledge it. */
  callOff(notice: ChangeNotice, sites?: string[]): Promise<void>;
  /** The notice if a notification about it is due at `now`, whether or not it is leased. */
  due(tenant: string, no: string, now: number): Promise<ChangeNotice | undefined>;
  /** The letters and what they mean for the notice in one transaction; nothing where that was done before. */
  write(notice: ChangeNotice, what: NoticeLetters, letters: Delivery[]): Promise<void>;
  failed(notice: ChangeNotice, error: string, retryAt: number): Promise<void>;
}
