import { expect, test } from 'vitest';
import { buttonPressOf, writtenIn } from './meaning.ts';

const isThanks = (text, attachments = []) =>
  writtenIn({ text, attachments }, { subject: '', added: text }, ['Wang Fang']).isThanks;
const picture = (bytes) => ({ name: 'image001.png', type: 'image/png', bytes, sha256: '' });

test.each([
  'Thank you!',
  'Thank you so much for your help.',
  '👍',
  '李工你好，非常感谢支持！',
  'Thanks!\n\n-- \nWang Fang\nWarehouse, Acme Medical',
  'Thanks\n\nBest regards,\nWang Fang | QA Manager\nAcme Medical Co., Ltd.\nT: +86 21 5555 0101\nwww.acme.example',
  '好的，谢谢！\n\n王芳\n仓储部\n138 0000 0000',
  '好的，谢谢！\n仓储部 王芳 13800000000',
  '谢谢\n王芳｜研发中心 经理\n无锡瑞康医疗器械有限公司\n电话：0510-88886666\n地址：无锡市新吴区长江路 8 号',
])('%j is pure thanks', (text) => expect(isThanks(text)).toBe(true));

test.each([
  'Thanks!\nWang Fang\nStill Broken',
  'Thanks!\n--\nWang Fang\nthe label is blank too',
  '谢谢\n王芳\n仓储部\n打印还是不行',
  '谢谢\n王芳\n请转给财务部',
  '谢谢，我的电话是 13800000000',
  '谢谢\n13800000000',
  '你好',
  '👎',
])('%j is for a person to read', (text) => expect(isThanks(text)).toBe(false));

test('only a small picture in the signature is a logo', () => {
  const signed = 'Thanks!\nWang Fang\n[cid:image001.png@01D9.5F]';
  expect(isThanks(signed, [picture(4_000)])).toBe(true);
  expect(isThanks(signed, [picture(200_000)])).toBe(false);
  expect(isThanks('Thanks!\n[image001.png]\nWang Fang', [picture(4_000)])).toBe(false);
  expect(isThanks('Thanks!\nWang Fang', [picture(4_000)])).toBe(false);
});

test.each([
  ['Recall: lot 2611', 'We must recall lot 2611.', undefined, undefined],
  ['召回：批号 2611', '王芳 将撤回邮件“批号 2611”。\n请今天回电', undefined, undefined],
  ['撤回: 标签', '王芳 将撤回邮件“标签”。', undefined, 'recall'],
  ['RE: x', '[heart] Wang Fang reacted to your message:', undefined, 'reaction'],
  ['RE: x', '[sad] Wang Fang reacted to your message:', undefined, undefined],
  ['RE: x', 'Nobody reacted to your message:', undefined, undefined],
  ['Re: x', '👍🏽\n\n王芳通过 Gmail 做出了回应', 'reaction', 'reaction'],
  ['Re: x', '👎\n\nWang Fang reacted via Gmail', 'reaction', undefined],
  ['Accepted: Visit', 'Please bring the new print head.', 'meetingReply', undefined],
  ['Declined: Visit', '', 'meetingReply', 'meetingReply'],
])('%s, %j', (subject, text, button, kind) => {
  expect(buttonPressOf({ channel: 'email', subject, button, attachments: [] }, text)?.kind).toBe(kind);
});
