import { translationOf } from '@steward/messages'
import type { yaml as english } from '../../en/pages/yaml.ts'

export const yaml = translationOf<typeof english>()({
  title: '客户机 YAML',
  titleOf: '{{name}} 的 YAML',
  lead: '编辑此文档或打开其他文档。更改前会显示每一处差异。',
  document: '文档',
  save: '下载',
  encoding: '此文件不是 UTF-8 文本，请另存为 UTF-8。',
  open: '打开文件',
  differences: '显示差异',
  anyway: '仍然应用',
  wrong: '请先修正文档中的错误',
  place: '第 {{line}} 行，第 {{column}} 列：',
  more_other: '还有 {{count}} 个错误',
  'remark-left-out': '未写出的设置保持不变。',
  'remark-lists': 'networks、disks 和 cdroms 是完整列表：缺少的条目会被移除，磁盘会被分离。',
  'remark-digest': '如果客户机在导出后被更改，digest 会拒绝此文档。删除该行即可仍然应用。',
})
