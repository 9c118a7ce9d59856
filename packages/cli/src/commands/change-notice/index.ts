import type { Command } from 'commander';
import type { Io } from '../../io.ts';
import { addPostedStep } from '../post-step.ts';
import { acknowledgeOptions } from './acknowledge.ts';
import { addNoticeList } from './list.ts';
import { noticeSheet } from './sheet.ts';
import { addNoticeShow } from './show.ts';

export const addNotices = (program: Command, io: Io): void => {
  const notice = program.command('notice').description('what customers were told of changes to come');
  for (const add of [addNoticeList, addNoticeShow]) add(notice, io);
  addPostedStep(
    notice,
    io,
    { at: 'change-notices', example: 'N-1001', sheet: noticeSheet },
    { name: 'acknowledge', help: 'the customer knows of it', options: acknowledgeOptions },
  );
};
