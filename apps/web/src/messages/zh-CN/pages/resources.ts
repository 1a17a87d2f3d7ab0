import { translationOf } from '@steward/messages'
import type { resources as english } from '../../en/pages/resources.ts'

export const resources = translationOf<typeof english>()({
  add: '添加{{noun}}',
  none: '没有{{noun}}',
  total: '{{total}} 个{{noun}}',
  failed: '{{total}} 个{{noun}}中有 {{failed}} 个失败',
  filter: '筛选{{noun}}',
  showMore: '显示更多（{{shown}}/{{total}}）',
  noMatch: '没有符合筛选条件的条目',
  ago: '{{age}}前',
  succeeded: '上次成功于 {{age}}前',
  versions: '版本',
  setting: '设置',
  comparison: '前后对比',
  effect: '效果',
  before: '之前',
  after: '之后',
  yes: '是',
  no: '否',
  own: 'Steward 自用（{{total}}）',
})
