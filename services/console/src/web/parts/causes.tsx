/** Links to the releases, regulations and changes behind a revision. */
import { Group } from '@mantine/core';
import { SubjectLink } from './subject-link.tsx';

export const Causes = ({ causes }: { causes: readonly string[] }) => (
  <Group gap="xs">
    {causes.map((cause) => {
      const [type = '', id = ''] = cause.split(/\/(.*)/);
      return <SubjectLink key={cause} type={type} id={id} />;
    })}
  </Group>
);
