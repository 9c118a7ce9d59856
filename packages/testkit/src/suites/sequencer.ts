/** Chooses the files of a `--shard`, and the order of a run, by the durations in `test/slow-files.txt`. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { expectedSeconds, readLists } from './lists.ts';
import { projectNames } from './projects.ts';
import { divide, type TimedFile } from './shard.ts';

type TimedSpecification = TimedFile & { specification: TestSpecification };

const projectOrder: readonly string[] = projectNames;

const projectRank = ({ specification }: TimedSpecification): number =>
  projectOrder.indexOf(specification.project.name);

export class DurationSequencer extends BaseSequencer {
  #withDurations(specifications: TestSpecification[]): TimedSpecification[] {
    const { root } = this.ctx.config;
    const { slow } = readLists(root);
    return specifications.map((specification) => {
      const path = relative(root, specification.moduleId);
      return { specification, path, seconds: expectedSeconds(path, slow) };
    });
  }

  override async shard(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    const piece = divide(this.#withDurations(specifications), count)[index - 1] ?? [];
    return piece.map(({ specification }) => specification);
  }

  /** A worker serves one project, so each project's files stay together. Within it, the longest start first. */
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    return this.#withDurations(await super.sort(specifications))
      .sort((a, b) => projectRank(a) - projectRank(b) || b.seconds - a.seconds)
      .map(({ specification }) => specification);
  }
}
