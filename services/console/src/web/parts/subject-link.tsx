/** Links to a record if its type has a page. */
import { Anchor } from '@mantine/core';
import { subjectLinks } from '@perennial/domain/generated/features';
import type { ApprovalSubject } from '@perennial/domain/platform/approval/rules';
import { useNameOf } from '../api/directory.ts';
import { useT } from '../i18n/hooks.ts';
import { PathLink } from './links.tsx';

/** A `document` is stored outside Perennial. */
type WithPage = Exclude<ApprovalSubject, 'document'>;

const pages: Record<string, string> & Record<WithPage, string> = {
  ticket: '/tickets/',
  migration: '/migrations/',
  upgrade: '/upgrades/',
  contract: '/contracts/',
  concession: '/contracts/',
  change: '/changes/',
  release: '/releases/',
  regulation: '/regulations/',
  improvement: '/records/improvements/',
  approval: '/approvals/',
  course: '/training/courses/',
  session: '/training/sessions/',
  survey: '/surveys/',
  checkset: '/check-sets/',
  ...subjectLinks,
};

/** With a `label`, a type without a page shows nothing. */
export const SubjectLink = ({ type, id, label }: { type: string; id: string; label?: string }) => {
  const nameOf = useNameOf();
  const t = useT();
  if (pages[type] === undefined) return label ? null : id;
  const names: Record<string, string | undefined> = {
    contract: nameOf('contracts', id),
    approval: t('common.viewApproval'),
  };
  return (
    <Anchor
      component={PathLink}
      path={`${pages[type]}${encodeURIComponent(id)}`}
      size="sm"
      underline="always"
    >
      {label ?? names[type] ?? id}
    </Anchor>
  );
};
