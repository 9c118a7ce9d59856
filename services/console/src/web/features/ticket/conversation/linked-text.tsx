import { Anchor } from '@mantine/core';
import { useMe } from '../../../api/me.ts';
import { TextLink } from '../../../parts/links.tsx';
import classes from './conversation.module.css';

/** A web address ends before trailing punctuation, and at the first character that is not ASCII. */
const links = /(https?:\/\/[!#-;=?-~]*[\w/=#-]|(?<![\w-])T-\d{4,}(?![\w-]))/;

/** Plain text in which web addresses, and for staff ticket numbers, are links. */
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
  if (text === '') return null;
  return (
    <div className={classes.text} translate="no">
      {text.split(links).map((part, i) => (i % 2 === 0 ? part : linkTo(part, i)))}
    </div>
  );
};
