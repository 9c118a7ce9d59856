/** Links to a record if its type has a page. */
import { Anchor } from '@mantine/core';
import { Link } from '@tanstack/react-router';

const pages: Record<string, string> = {
  ticket: '/tickets/',
  migration: '/migrations/',
  upgrade: '/upgrades/',
  contract: '/contracts/',
  change: '/changes/',
  release: '/releases/',
  regulation: '/regulations/',
  healthcheck: '/health-checks/',
  customization: '/customizations/',
  improvement: '/records/improvements/',
  approval: '/approvals/',
  checkset: '/check-sets/',
};

export const SubjectLink = ({ type, id }: { type: string; id: string }) =>
  pages[type] === undefined ? (
    id
  ) : (
    <Anchor component={Link} to={`${pages[type]}${encodeURIComponent(id)}`} size="sm" underline="always">
      {id}
    </Anchor>
  );
