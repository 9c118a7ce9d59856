import type { ChangeNotice, NoticeSubject } from '@perennial/domain/contracts/change-notice/rules';

export type ChangeNoticeRow = {
  /** `{tenant}/{subject}/{customer}/{content}`: the same is told once. */
  _id: string;
  tenant: string;
  customer: string;
  /** Of its `no`. */
  number: number;
  subject: string;
  /** `queued`: letters have to be written at `dueAt`, the notice itself or word of the silence. */
  state: 'queued' | 'parked' | 'settled';
  dueAt: number;
  attempts: number;
  error?: string;
  notice: ChangeNotice;
};

/** NaN, which no row has, for what is no number of a notice. */
export const numberOf = (no: string): number => Number(/^N-(\d+)$/.exec(no)?.[1]);

export const subjectKey = ({ type, id }: NoticeSubject): string => `${type}/${id}`;

export const noticeKey = ({
  tenant,
  subject,
  customer,
  content,
}: Pick<ChangeNotice, 'tenant' | 'subject' | 'customer' | 'content'>): string =>
  `${tenant}/${subjectKey(subject)}/${customer}/${content}`;

/** Letters are due at once; then nothing but silence is. */
export const nextOf = ({
  told,
  acknowledged,
  escalatedAt,
  calledOff,
  sentAt,
  acknowledgeBy,
}: ChangeNotice): number | undefined => {
  if (calledOff) return told?.letters && calledOff.letters === undefined ? calledOff.at : undefined;
  if (!told) return sentAt;
  if (acknowledged || escalatedAt !== undefined) return undefined;
  return told.letters === 0 ? told.at : acknowledgeBy;
};

export const rowOfNotice = (notice: ChangeNotice): ChangeNoticeRow => {
  const dueAt = nextOf(notice);
  const { tenant, customer, no, subject } = notice;
  return {
    _id: noticeKey(notice),
    tenant,
    customer,
    number: numberOf(no),
    subject: subjectKey(subject),
    state: dueAt === undefined ? 'settled' : 'queued',
    dueAt: dueAt ?? 0,
    attempts: 0,
    notice,
  };
};
