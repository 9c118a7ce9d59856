import { chatMessages } from '@perennial/messages/desk/chat';
import { expect, test } from 'vitest';
import { judgeOutage } from '../inbound/urgency/judge.ts';
import { readExamples } from '../inbound/urgency/testing/train.ts';
import { commandIn } from './commands.ts';
import { type DialogueContext, idle, type Move, withPerson } from './dialogue.ts';
import { reduce } from './reduce.ts';

const t = chatMessages('en');
const place = (id: string, ...names: string[]) => ({ id, label: names[0], names });
const modules = [place('inventory', 'Inventory', '库存'), place('finance', 'Finance', '财务')];
const sites = [
  { ...place('sh', 'Acme 上海工厂'), modules },
  { ...place('sz', 'Acme 苏州仓库'), modules },
];
const usual: DialogueContext = { t, key: 'k', sites, known: {}, hasEmergency: false };

const play = (texts: string[], over: Partial<DialogueContext> = {}, state = idle({}, t)): Move =>
  texts.reduce((move: Move, text) => reduce(move.state, { kind: 'input', text }, { ...usual, ...over }), {
    state,
    replies: [],
  });

test('a ticket asks for description, site, module and impact, and takes numbers and parts of names', () => {
  const texts = ['我要报修', '单据保存不了', '苏州', '２。', '第3个'];
  expect(texts.slice(0, -1).map((_, i) => play(texts.slice(0, i + 1)).state.step)).toEqual([
    'describe',
    'site',
    'module',
    'impact',
  ]);
  expect(play(texts).action).toMatchObject({
    kind: 'open',
    draft: { text: '单据保存不了' },
    facts: { site: 'sz', module: 'finance', impact: 'module', urgency: 'high' },
  });
});

test('what the surface, the text or the registers say is not asked', () => {
  expect(play(['open a ticket', 'It hangs'], { known: { site: 'sh', module: 'finance' } }).state.step).toBe(
    'impact',
  );
  expect(play(['open a ticket', '库存单据打不开'], { sites: sites.slice(1) }).state).toMatchObject({
    step: 'impact',
    draft: { site: 'sz', module: 'inventory' },
  });
  expect(play(['open a ticket', 'It hangs'], { known: { site: 'theirs' } }).state.step).toBe('site');
});

test.each([[[]], [['财务']]])('a site can be corrected after the answers %j', (answers) => {
  const { state } = play(['我要报修', '单据保存不了', '苏州', ...answers, '说错了，是上海']);
  expect(state).toMatchObject({ step: 'module', draft: { site: 'sh' } });
});

test('text that answers no question is added to the description', () => {
  expect(play(['1', 'It hangs', 'since Monday']).state).toMatchObject({
    step: 'site',
    draft: { text: 'It hangs\nsince Monday' },
  });
});

test.each([
  'The system is down',
  'ERP down!!!',
  'SYSTEM’S DOWN',
  'nobody can log in',
  'the whole ERP has crashed',
  'everything is broken',
  "we can't access the ERP at all",
  'the system is completely frozen',
  'we have an outage',
  "the ERP isn't working",
  "the system won't start",
  '系统宕机了',
  '系统挂了',
  'ERP打不开了',
  '整个系统都用不了',
  '系统不可用',
  '系统上不去了',
  '系统卡死了，谁都进不去',
  '服务器宕了',
  '系统没反应',
  'ERP登录不上',
  '系统全挂',
  '系统坏了',
  'erp is not available',
  'Nothing works',
  'all users are locked out',
  '系统无法连接',
])('"%s" opens an emergency at once, at any step', (text) => {
  for (const before of [[], ['1'], ['1', 'It hangs']])
    expect(play([...before, text]).action).toMatchObject({
      kind: 'open',
      purpose: 'emergency',
      draft: { text },
    });
  expect(play([text], {}, withPerson({ ticket: 'T-1001' }, t)).action).toMatchObject({
    purpose: 'emergency',
  });
  expect(play([text], { hasEmergency: true }, withPerson({ ticket: 'T-1001' }, t)).action).toMatchObject({
    kind: 'append',
  });
});

test.each([
  'What should we do if the system is down?',
  'the drop-down is empty',
  "I can't access the ERP's price list",
  'the label printer is broken',
  '如果系统宕机怎么办',
  '昨天系统挂了，要一份报告',
  '打印机用不了',
  '系统挂起了我的订单',
  'nothing works in the price filter',
])('"%s" is no emergency', (text) => {
  expect(play([text]).action?.kind).toBe('search');
});

test.each([
  '人工',
  '转人工！',
  '我要找人工客服',
  '请帮我转接人工',
  'agent',
  'Can I speak to a real person?',
  'human please',
  '有没有人工',
  'contact support',
  'can someone call me',
  'I need a human',
])('"%s" reaches a person at any step', (text) => {
  for (const before of [[], ['1'], ['1', 'It hangs'], ['1', 'It hangs', '1', '1']])
    expect(play([...before, text]).action).toMatchObject({ kind: 'open', purpose: 'handover' });
});

test.each([
  '人工成本怎么导入',
  '客服部门的名称想改一下',
  'How do I add a sales agent?',
  '取消订单',
  'order status is wrong',
  '生产工单状态不对',
])('"%s" is no command', (text) => expect(commandIn(text)).toBeUndefined());

test('after a handover the assistant is silent, and a number is a message', () => {
  const state = withPerson({ ticket: 'T-1001' }, t);
  for (const text of ['1', 'hello', 'How do I reset my password?', '转人工', 'thanks', '取消'])
    expect(play([text], {}, state)).toMatchObject({
      replies: [],
      action: { kind: 'append', purpose: 'message', text },
    });
  expect(play(['菜单'], {}, state).state.step).toBe('idle');
});

test('a choice that was not offered does nothing', () => {
  for (const choice of ['impact:down', 'add:T-2002', 'talk:T-2002', 'site:theirs']) {
    const move = reduce(idle({}, t), { kind: 'input', choice }, usual);
    expect([move.action, move.state]).toEqual([undefined, idle({}, t)]);
  }
});

test.each(['系统好像有点不对劲', '系统没有提示'])(
  'the chat asks about %s, and takes a typed yes or no',
  (text) => {
    expect(play([text])).toMatchObject({ replies: [{ text: t('askIfDown') }] });
    expect(play([text, '是的']).action).toMatchObject({
      kind: 'open',
      purpose: 'emergency',
      draft: { text },
    });
    expect(play([text, 'No']).action).toEqual({ kind: 'search', question: text });
  },
);

test('the acknowledgement of a ticket offers to confirm an outage', () => {
  const opened = { kind: 'delivered', purpose: 'ticket', inbound: 'm', ticket: { no: 'T-1001', status: '' } };
  const { state } = reduce(idle({}, t), opened, usual);
  expect(play(['4'], {}, state).action).toMatchObject({
    kind: 'append',
    purpose: 'emergency',
    ticket: 'T-1001',
  });
});

test.each([
  ['就我一个人', 'user'],
  ['不止我一个人，我们部门都这样', 'department'],
  ['财务模块进不去，其他模块正常', 'module'],
  ['不是所有人，两个人', 'user'],
  ['全公司', 'site'],
  ['Just me.', 'user'],
  ['not only me', undefined],
  ['二十三个人', undefined],
  ['不清楚', undefined],
  ['快点吧', undefined],
])('the typed impact "%s" opens the ticket as %s', (text, impact) => {
  const { action } = play(['1', '单据保存不了', '苏州这边', '财务模块', text]);
  expect(action).toMatchObject({ kind: 'open', facts: { site: 'sz', module: 'finance' } });
  expect(action.facts.impact).toBe(impact);
});

test('no question is asked a third time, and a guess is not passed on as a fact', () => {
  expect(play(['1', 'It hangs', '不是苏州', 'hm', 'hm']).action.facts).toEqual({});
  expect(play(['1', '库存单据打不开', '1', 'hm']).action.facts).toEqual({ site: 'sh' });
  expect(play(['苏州这边系统挂了，所有人都登不上'], { known: { site: 'sh' } }).action.facts).toEqual({});
});

test('an outage is opened first, and its site asked for afterwards', () => {
  const ticket = { no: 'T-1001', status: '', lacksSite: true };
  const { state, replies } = reduce(
    idle({}, t),
    { kind: 'delivered', purpose: 'emergency', inbound: 'm', ticket },
    usual,
  );
  expect(replies[0].text).toContain(t('askSite'));
  for (const text of ['2', '是苏州这边'])
    expect(play([text], {}, state).action).toEqual({ kind: 'locate', ticket: 'T-1001', site: 'sz' });
  expect(play(['请快点'], {}, state).action).toMatchObject({ kind: 'append' });
});

test.each(['随货单打出来歪了', '菜单不见了', '密码试了好几次现在登不进去了怎么办？', 'where is your office'])(
  '%s is searched at once, and an outage is one choice away if it may be one',
  (text) => {
    const { state, action } = play([text]);
    expect(action).toEqual({ kind: 'search', question: text });
    const answered = reduce(state, { kind: 'articles', articles: [] }, usual).state;
    const chosen = reduce(answered, { kind: 'input', choice: 'down' }, usual);
    expect(chosen.action?.purpose).toBe(judgeOutage(text) === 'unsure' ? 'emergency' : undefined);
  },
);

test('every outage that is not overlooked pages, or is asked about at once', () => {
  const outages = ['held-out.tsv', 'hard.tsv'].flatMap(readExamples).filter(({ isOutage }) => isOutage);
  const unasked = outages.filter(({ text }) => {
    const { action, state } = play([text]);
    return action?.purpose !== 'emergency' && !state.choices.some(({ id }) => id === 'down');
  });
  expect(unasked.filter(({ text }) => judgeOutage(text) !== 'none')).toEqual([]);
});

test('a picture that comes with a typed number is kept', () => {
  const files = [{ sha256: 'a'.repeat(64), name: 'a.png', type: 'image/png', bytes: 1 }];
  const { state } = reduce(idle({}, t), { kind: 'input', text: '1', files }, usual);
  expect(state.draft.files).toEqual(files);
});

test.each(['试过了还是不行', '都不是', '照着做了，没用', "That didn't help"])(
  'after an article, %s keeps the question as the subject',
  (text) => {
    const articles = [{ no: 'K-1001', title: '扫码枪', excerpt: '重新配对。' }];
    const { state } = reduce(play(['扫码枪扫不出来']).state, { kind: 'articles', articles }, usual);
    const move = play([text], {}, state);
    expect(move).toMatchObject({
      state: { draft: { text: `扫码枪扫不出来\n${text}` } },
      replies: [{ text: t('notHelped') }],
    });
    expect(move.state.choices[0].id).toBe('open');
    expect(play(['打印还是不行'], {}, state).action).toMatchObject({ kind: 'search' });
    expect(play(['试了'.repeat(900)], {}, state).replies).not.toEqual(move.replies);
  },
);
