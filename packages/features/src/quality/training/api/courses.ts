import { invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { list, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { openCauses } from '../actions/causes.ts';
import { changeCourse, createCourse } from '../actions/course.ts';
import { courseUpdate, newCourse } from '../model.ts';
import { visibleCourses } from '../queries/visible.ts';
import type { Course } from '../rules.ts';
import { courseSchema } from './responses.ts';
import { distribute } from './shared.ts';

export const courseRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const shared = { tag: 'Training', response: courseSchema };
  const visible = (scope: Scope): Promise<Course[]> => visibleCourses(store, scope, now());
  const find = async (scope: Scope, id: string): Promise<Course> => {
    const course = (await visible(scope)).find((one) => one.id === id);
    if (!course) throw notFound(msg('record.notFound', { id }));
    return course;
  };
  const viewer = async (scope: Scope) => {
    const causes = scope.customer === undefined ? await openCauses(store, scope) : undefined;
    return (course: Course): ViewOf<typeof courseSchema> => ({
      ...course,
      version: course.versions.length,
      retired: course.retired === true,
      documents: course.versions.at(-1)?.documents ?? [],
      control: causes && { ...course, openCauses: causes.ofCourse(course) },
    });
  };
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/courses',
    permission: 'course.read',
    summary: 'List courses',
    response: list(courseSchema),
    handle: async (c, { respond }) =>
      respond({ items: (await visible(c.var.scope)).map(await viewer(c.var.scope)) }),
  });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/courses/:id',
    record: 'course/:id',
    permission: 'course.read',
    summary: 'Get one course',
    handle: async (c, { respond }) =>
      respond((await viewer(c.var.scope))(await find(c.var.scope, c.req.param('id')))),
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/courses',
    permission: 'course.write',
    summary: 'Add a course',
    description: 'It becomes due for its audience. Training records with the same course id count for it.',
    body: newCourse,
    statuses: { 201: 'The course' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      if (await store.courses.get(scope, body.id))
        throw invalidField('/id', 'taken', msg('training.courseExists', { course: body.id }));
      const course = await createCourse(deps, scope, body);
      await distribute(deps, scope, course.id);
      return respond((await viewer(scope))(course), 201);
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/courses/:id',
    record: 'course/:id',
    permission: 'course.write',
    summary: 'Update a course',
    description: 'Giving `retraining` or `causes`, or changing `documents`, makes a new version.',
    body: courseUpdate,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await find(scope, c.req.param('id'));
      const course = await changeCourse(deps, scope, found.id, await readBody());
      await distribute(deps, scope, found.id);
      return respond((await viewer(scope))(course ?? found));
    },
  });
};
