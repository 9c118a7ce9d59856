import { Anchor } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useT } from '../../i18n/hooks.ts';

/** The errors whose console variant sends the user to a tab of Administration. */
const tabs: Readonly<Record<string, 'secrets' | 'people'>> = {
  'role.trainingRequired': 'people',
  'secret.addFirst': 'secrets',
  'source.envNotAllowed': 'secrets',
  'source.noSecret': 'secrets',
};

/** Links to the page on which an error is remedied. It opens in a new tab, so that the form keeps its input. */
export const RemedyLink = ({ messageCode = '' }: { messageCode?: string | undefined }) => {
  const t = useT();
  const tab = tabs[messageCode];
  if (!tab) return null;
  return (
    <Anchor
      size="sm"
      underline="always"
      display="block"
      renderRoot={(props) => <Link to="/admin" search={{ tab }} target="_blank" {...props} />}
    >
      {t(`adminTab.${tab}`)}
    </Anchor>
  );
};
