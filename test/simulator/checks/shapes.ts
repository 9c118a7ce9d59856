/** The fields of the API's responses that the checkers read. */

export type ListedTicket = {
  no: string;
  title: string;
  description: string;
  state: string;
  turn: string;
  openedAt: string;
  imported?: object;
  run?: string;
  uncovered?: boolean;
  customer: string;
  module: string;
  contract: { id: string };
  sources: { module: string };
  requester: { name: string; email?: string };
  cc?: string[];
  refiledAs?: string;
  mergedInto?: string;
  refiledFrom?: string;
};

export type TimelineEvent = { kind: string; seq: number; requestId?: string; data: { by?: string } };

export type Delivery = {
  id: string;
  seq: number;
  state: string;
  event: string;
  channel: string;
  address: string;
  recipient: string;
};

export type Approval = {
  no: string;
  customer: string;
  waitsForMe: boolean;
  deadline?: string | null;
  missing: { role: string }[];
};

export type Balance = { customer?: string; balance: number; unconfirmed: number; unpaid: number };

export type QuarterlyReport = {
  figures: { metric: string; value: number | null; of?: { part: number; whole: number } }[];
  faults: { byModule: { key: string; count: number }[] };
};
