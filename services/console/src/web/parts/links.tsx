/** Mantine links with the router's type-checked `to` and `search`. */
import { Anchor, type AnchorProps, Button, type ButtonProps } from '@mantine/core';
import { createLink, Link } from '@tanstack/react-router';
import type { ComponentPropsWithRef } from 'react';

type Rest = Omit<ComponentPropsWithRef<'a'>, keyof AnchorProps | keyof ButtonProps>;

export const TextLink = createLink((props: AnchorProps & Rest) => <Anchor {...props} />);
export const ButtonLink = createLink((props: ButtonProps & Rest) => <Button component="a" {...props} />);

/** For a path that is not known at compile time, with or without a query. */
export const PathLink = ({ path, ...props }: Omit<ComponentPropsWithRef<'a'>, 'href'> & { path: string }) => {
  const [to = '/', query] = path.split('?');
  return <Link {...props} to={to} search={Object.fromEntries(new URLSearchParams(query))} />;
};
