import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Fact } from '@perennial/feature-kit/gate/facts';
import type { DeliveryTranslate } from '@perennial/messages/delivery/pages';
import type { Message } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { IntakeDeps } from './api-deps.ts';
import type { Store } from './store.ts';

/** Reads an approval's subject once, and returns a function that describes it in one language. */
export type Describe = (
  store: Store,
  scope: Scope,
  approval: ApprovalRecord,
) => Promise<((d: DeliveryTranslate, locale: Locale) => Fact[]) | undefined>;

/** How the approvals of one type of subject are handled. */
export type Gate = {
  /** Only the subject itself may request, edit or execute them. The message names the command to use instead. */
  reserved?: Message;
  /** Limits `reserved` to some of the subject's gates. */
  only?: (gate: string) => boolean;
  /** What a signer who has the permission is shown beside the statement. */
  facts?: { permission: Procedure; describe: Describe };
  /** Returns why the approval can only be rejected, if its subject has changed since the request. */
  whyStale?: (...args: Parameters<Describe>) => Promise<Message | false>;
  afterSignature?: (deps: IntakeDeps, scope: Scope, approval: ApprovalRecord) => Promise<void>;
};

/** One gate for each subject that a module declares. */
export type GatesOf<Meta extends { subjects: object }> = Record<keyof Meta['subjects'], Gate>;
