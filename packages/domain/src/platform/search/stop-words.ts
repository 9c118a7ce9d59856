/** Words that say little about a text's subject. A vendor's few articles are too small a sample for the ranking to learn that. */

/** They make a text a question, a request or a greeting. */
const stopWords = `为什么 为啥 为何 怎么 怎么样 怎么办 怎样 如何 什么 啥 咋 咋办 哪 哪里 哪儿 哪个 哪些 在哪 在哪里 是否 多少 多久 回事 怎么回事
  能不能 可不可以 是不是 有没有 要不要 可以 能 会 要 想 应该 该 需要 得 让 给 把 被 跟 和 与 或 对 从 往 向
  我 我们 你 你们 您 他 他们 她 它 咱 咱们 人家 自己 这 那 这些 那些 这样 那样 这里 那里 这边 那边 这种 那种 这么 那么 那儿
  你好 您好 老师 请 请问 麻烦 帮 帮忙 谢谢 一下 看看 问 尽快 着急
  的 了 着 过 吗 呢 吧 啊 呀 嘛 哦 啦 是 在 有 个 一个 都 还 就 也 又 才 再 很 太 挺 老 总是 一直 已经 但是 可是 明明 然后 因为 所以
  现在 今天 昨天 早上 上午 下午 刚 刚才 以后 之前 时候 的时候 弄 搞 办 说 来 去
  a an the is are was were be been am to of in on at for from by as and or but if so it its we i our my me us you your this that there
  can could would should will does do did has have had how why when what where which who with please help thanks hello hi today
  want need way any some just still possible`;

/** Almost every report of a problem has them. */
const commonWords = `系统 问题 情况 原因 办法 结果 出现 提示 报错 无法 不能 不了 不行 没有 处理 解决 操作 进行 设置 开始 到
  problem issue error system not no cannot t don doesn didn won isn aren after since get gets got keep keeps say says show shows all up out too`;

export const commonWeight = 0.3;

const weights = new Map([
  ...stopWords.split(/\s+/).map((word) => [word, 0] as const),
  ...commonWords.split(/\s+/).map((word) => [word, commonWeight] as const),
]);

export const weightOfWord = (word: string): number => weights.get(word.toLowerCase()) ?? 1;

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });

/** ERP terms that the dictionary would take for stop words, or split into them. */
const terms = /(往来|对账|对冲|过账|在途|在库|在制|请购|请款|来料|要货|到货|去向)/;

const weightsOfWords = (text: string): number[] =>
  [...segmenter.segment(text)].flatMap(({ segment }) => {
    const characters = [...segment];
    // The dictionary also has phrases, such as 我想 and 还是.
    const weight = weights.get(segment) ?? Math.max(...characters.map(weightOfWord));
    return characters.map(() => weight);
  });

/** The weight of the word that each character is in: 会 is a stop word, but 会计 is not. */
export const characterWeights = (run: readonly string[]): number[] =>
  run
    .join('')
    .split(terms)
    .flatMap((part, i) => (i % 2 === 1 ? [...part].map(() => 1) : weightsOfWords(part)));
