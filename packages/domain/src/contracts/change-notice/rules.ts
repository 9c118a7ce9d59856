/** Notices of changes 变更预告: how long ahead a customer is told, and since when the change may begin. */

import type { Hours, Target } from '../sla/policy/rules.ts';

/** `emergency` is what cannot wait for the notice its kind would have; `change`: whatever is no release. */
export const noticeKinds = ['feature', 'regulation', 'security', 'emergency', 'change'] as const;
export type NoticeKind = (typeof noticeKinds)[number];

/** Of a contract. `lead` and `acknowledgeWithin` count by `hours`. */
export type NoticeTermsOf<H> = {
  hours: H;
  lead: Record<NoticeKind, Target>;
  /** Silence beyond it is told to the account manager. */
  acknowledgeWithin: Target;
};
export type NoticeTerms = NoticeTermsOf<Hours>;

/** What a contract says of it: how long ahead, by kind, and by which hours; the rest is as usual. */
export type NoticePromiseOf<H> = Partial<Record<NoticeKind, Target>> &
  Partial<Pick<NoticeTermsOf<H>, 'hours' | 'acknowledgeWithin'>>;

/** What a customer was told, as far as the earliest start goes. Instants are epoch ms. */
export type GivenNotice = {
  /** `N-1001` */
  no: string;
  customer: string;
  /** The end of the notice period. */
  earliestStart: number;
};

export type NoticeSubject = { type: 'upgrade' | 'change'; id: string };

/** One customer's notice of one change. */
export type ChangeNotice = GivenNotice & {
  tenant: string;
  subject: NoticeSubject;
  /** What was told, by its hash: of another content there is another notice. */
  content: string;
  kind: NoticeKind;
  title: { zh: string; en: string };
  impact: string;
  /** Of an upgrade: the longest downtime to expect at each site. */
  downtimeMs?: number;
  /** Of an upgrade: the version that it installs. */
  version?: string;
  /** The sites that were postponed before the notice was given. */
  slots?: Slot[];
  sites: string[];
  sentAt: number;
  acknowledgeBy: number;
  /** When the letters were written, and to how many; nobody to write to is silence at once. */
  told?: { at: number; letters: number };
  acknowledged?: { at: number; by: string; note?: string };
  /** The account manager was told of the silence. */
  escalatedAt?: number;
  /** The change is cancelled. `sites`: only for these. `letters` is set once the recipients have been notified. */
  calledOff?: { at: number; sites?: string[]; letters?: number };
  rev: number;
};

export type NoticeDraft = Omit<
  ChangeNotice,
  'tenant' | 'no' | 'told' | 'acknowledged' | 'escalatedAt' | 'calledOff' | 'rev'
>;

export type Slot = { siteName: string; startsAt: number };

/** The start that readers are given. Once all of its sites are postponed, the first date no longer holds. */
export const shownStart = ({
  earliestStart,
  sites,
  slots = [],
}: Pick<ChangeNotice, 'earliestStart' | 'sites' | 'slots'>): number =>
  slots.length > 0 && slots.length === sites.length
    ? Math.min(...slots.map(({ startsAt }) => startsAt))
    : earliestStart;
