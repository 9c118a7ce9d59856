import { Anchor } from '@mantine/core';
import { useMe } from '../../../../api/me.ts';
import { TextLink } from '../../../../parts/links.tsx';
import classes from './conversation.module.css';

/** A web address ends before trailing punctuation, and at the first character that is not ASCII. */
const links = /(https?:\/\/[!#-;=?-~]*[\w/=#-]|(?<![\w-])T-\d{4,}(?![\w-]))/;

/** The marks stay in the text, so that a copy of it keeps its meaning. */
const struckOut = /(~~[^~\n]+~~)/;

const cellsOf = (line: string): string[] => ` ${line} `.split(/(?<= )\|(?= )/).map((cell) => cell.trim());

/** Groups the lines into text, and tables: two or more lines with the same number of cells. */
const blocksOf = (text: string): { lines: string[]; columns: number }[] => {
  const lines = text.split('\n');
  const counts = lines.map((line) => cellsOf(line).length);
  const blocks: { lines: string[]; columns: number }[] = [];
  for (const [at, line] of lines.entries()) {
    const count = counts[at] ?? 1;
    const columns = count === counts[at - 1] || count === counts[at + 1] ? count : 1;
    const last = blocks.at(-1);
    if (last?.columns === columns) last.lines.push(line);
    else blocks.push({ lines: [line], columns });
  }
  return blocks;
};

/** Plain text in which web addresses, and for staff ticket numbers, are links. A mail's tables and strike-outs show as such. */
export const LinkedText = ({ text }: { text: string }) => {
  const isStaff = useMe().customer === undefined;
  const linkTo = (part: string, key: number) => {
    if (part.startsWith('http'))
      return (
        <Anchor key={key} href={part} target="_blank" rel="noreferrer" underline="always" inherit>
          {part}
        </Anchor>
      );
    return isStaff ? (
      <TextLink key={key} to="/tickets/$no" params={{ no: part }} underline="always" inherit>
        {part}
      </TextLink>
    ) : (
      part
    );
  };
  const linked = (words: string) =>
    words.split(links).map((part, i) => (i % 2 === 0 ? part : linkTo(part, i)));
  const struck = (part: string, key: number) => <del key={key}>{part}</del>;
  const inline = (words: string) =>
    words.split(struckOut).map((part, i) => (i % 2 === 0 ? linked(part) : struck(part, i)));
  const cell = (words: string, key: number) => <td key={key}>{inline(words)}</td>;
  const row = (line: string, key: number) => <tr key={key}>{cellsOf(line).map(cell)}</tr>;
  const table = (lines: string[], key: number) => (
    <table key={key} className={classes.table}>
      <tbody>{lines.map(row)}</tbody>
    </table>
  );
  if (text === '') return null;
  return (
    <div className={classes.text} translate="no">
      {blocksOf(text).map(({ lines, columns }, i) =>
        columns > 1 ? table(lines, i) : inline(lines.join('\n')),
      )}
    </div>
  );
};
