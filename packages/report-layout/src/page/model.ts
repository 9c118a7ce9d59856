/**
 * A document that is filed: sections of text, facts, tables and figures, in one language. All of it is plain text; what
 * renders it escapes everything.
 */
import type { Locale } from '@perennial/messages/translate';

export type Tone = 'good' | 'bad' | 'open';

/** `note` stands below in small print; `code`: a hash or a name of a database, which may break anywhere. */
export type Rich = {
  text: string;
  tone?: Tone;
  note?: string;
  code?: true;
  /** A console path. Paper ignores it. */
  link?: string;
  /** The relative path of a file that is saved with the page. */
  file?: string;
};
export type Cell = string | Rich;

/** `share`: of the width, in percent; what is left over is divided by content. */
export type Column = {
  title: string;
  align?: 'end';
  share?: number;
  /** A phone shows the table as a list, with this column first. */
  primary?: true;
};

export type TableBlock = {
  kind: 'table';
  columns: Column[];
  rows: Cell[][];
  /** The last line, set apart. */
  total?: Cell[];
  caption?: string;
};

/** One bar each, the longest as wide as the figure. */
export type BarsFigure = {
  kind: 'bars';
  caption: string;
  /** `parts` add up to the bar, each with its place in the legend. */
  legend: string[];
  bars: { label: string; parts: number[]; value: string }[];
};

/** What took place when: a bar each, on one axis of time. Instants are epoch ms. */
export type SpansFigure = {
  kind: 'spans';
  caption: string;
  spans: { label: string; from: number; to: number; value: string; tone?: Tone }[];
};

/** The most first, with what all up to each add up to; `upTo` in percent, `columns` the headings of `values`. */
export type ParetoFigure = {
  kind: 'pareto';
  caption: string;
  columns: [string, string, string];
  bars: { label: string; size: number; upTo: number; values: [string, string, string] }[];
};

export type Figure = BarsFigure | SpansFigure | ParetoFigure;

export type Block =
  /** `empty`: it says that there is nothing to list. A section with only this block collapses to a line. */
  | { kind: 'text'; text: string; empty?: true }
  | { kind: 'heading'; text: string }
  /** HTML in it stays text, and no image is loaded. */
  | { kind: 'markdown'; text: string }
  | { kind: 'facts'; facts: [string, Cell][] }
  /** Empty lines to be filled in by hand. */
  | { kind: 'form'; columns: string[]; lines: number }
  /** A box for each party's company seal. */
  | { kind: 'seals'; parties: { role: string; name: string }[]; lines: string[] }
  | TableBlock
  | Figure;

/** `together`: on one page where it fits. `appendix`: evidence, which follows all other sections. */
export type Section = {
  title: string;
  lead?: string;
  together?: true;
  appendix?: true;
  blocks: Block[];
  /** The numbers of the approvals that it shows. Their summaries are printed in the appendix. */
  approvals?: string[];
};

/** The first page's answer to one of the reader's questions. */
export type Answer = { title: string; lines: Cell[] };

/** The vendor. `logo` is a data URL. */
export type Issuer = { name?: string | undefined; hotline?: string | undefined; logo?: string | undefined };

/** Returns the current name of a record, or its id if it has none. */
export type NameOf = (kind: 'customer' | 'site' | 'contract' | 'module' | 'person', id: string) => string;

/** What a document prints besides its signed data. */
export type Letterhead = { issuer: Issuer; nameOf: NameOf };

export type PrintedDocument = {
  lang: Locale;
  /** What kind of document it is, as `Data migration report`. */
  kind: string;
  /** As it is filed: `M-1001`. */
  no: string;
  /** `no` is an id, which is not printed. */
  isUnnumbered?: boolean;
  /** Default: `kind`. */
  headline?: string;
  /** Printed below the headline. */
  title: string;
  status: Rich;
  /** Printed across every page of a copy that must not be used. */
  watermark?: string;
  /** Set tightly and without `figures`, to fit on one page. */
  compact?: true;
  facts: [string, Cell][];
  /** The few figures everybody asks for first. */
  figures: { value: string; label: string }[];
  summary?: Answer[];
  /** Printed with the summary. */
  chart?: Figure | undefined;
  sections: Section[];
  /** On paper, the whole hash in each footer replaces the proof, which could otherwise take a page of its own. */
  hasProofInFooter?: boolean;
  /** The canonical JSON it is made of. */
  proof: { title: string; lead: string; hash: string; facts: [string, Cell][] };
  /** `Page 1 of 7`: what stands before, between and after the two numbers. */
  pages: string[];
};
