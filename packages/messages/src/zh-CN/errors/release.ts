import type { release as en } from '../../en/errors/release.ts';
import type { Translation } from '../../translate.ts';

export const release = {
  'release.cycle': '以下版本循环依赖，无法确定安装顺序：{cycle}。请放宽版本范围，或删除一项依赖。',
  'release.immutable': '版本 {id} 的状态为 {state}，内容不可再修改，请使用新的版本号。',
  'release.correctionReason': '版本 {id} 已发布，且内容不同。目前还没有升级使用它，填写原因即可更正。',
  'release.draftNotWithdrawn': '版本 {id} 仍是草稿，无需撤回。',
  'release.dependsOnItself': '版本不能依赖自身的产品，可升级的起始版本请写在 `from` 中。',
  'release.componentName': '请填写组件名称。',
  'release.cycloneDxVersion': '请填写 CycloneDX 版本，例如 1.6。',
  'release.components': '请列出组件；如没有，请填写空列表。',
  'release.sbomVersion': '仅支持 SPDX 2 和 CycloneDX，请按其中一种格式导出 SBOM。',
  'release.notSbom': '该文件不是 SBOM，请提供 JSON 格式的 CycloneDX 或 SPDX 2 文档。',
  'release.oneLanguage': '请至少填写中文（zh）或英文（en）中的一种。',
  'release.sameVersion': '{id} 与已有版本 {other} 是同一版本号，请沿用原写法或改用其他版本号。',
  'release.versionQuoted': '请给版本号加引号，例如 "1.3.0"。',
  'release.versionFormat': '请填写版本号，例如 7.4、1.3.0-rc.1、V16.1、8.1.0.20230608 或 10.0 SP2。',
  'release.rangeQuoted': '请给版本范围加引号，例如 ">=1.1.0 <1.3.0"。',
  'release.rangeFormat': '请填写版本范围，例如 ">=1.1.0 <1.3.0"、"^1.2.0"，或用 "*" 表示任意版本。',
  'release.notFound': '版本 {id} 不存在，格式示例：erp@1.3.0。',
  'release.otherSbom': '文件中指定了另一个 SBOM（{format} {sha256}），请从文件中删除。',
  'release.idFormat': '请按“产品@版本”的格式填写。',
  'release.artefactName': '请使用相对路径文件名，各级名称不能以点开头。',
  'release.noSuchArtefact': '版本 {id} 未登记 SHA-256 为 {sha256} 的文件。',
  'release.wrongPart': '请接着上传偏移量 {offset} 处的 {length} 字节。',
  'release.wrongHash': '上传文件的 SHA-256 与版本登记的不一致，请重新上传。',
} satisfies Translation<typeof en>;
