const firstSentence = (text: string): string => text.split(/\.(?:\s|$)|。/)[0] ?? text;

/** The subject of a mail about a migration or an upgrade. It says what happened, so that an inbox shows which run needs somebody. */
export const runSubject = ({ no, title }: { no: string; title: string }, news: string | false): string =>
  news ? `${no} ${title} · ${firstSentence(news)}` : `${no} ${title}`;
