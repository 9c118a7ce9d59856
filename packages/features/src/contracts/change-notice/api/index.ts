export { changeNoticeSchema } from './responses.ts';
export { noticeView } from './view.ts';
