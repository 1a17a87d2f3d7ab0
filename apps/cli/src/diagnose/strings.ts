import type { Locale } from '@steward/messages'

const en = {
  critical: 'CRITICAL',
  warning: 'WARNING',
  notice: 'NOTICE',
  fix: 'How to fix',
  follows: 'Related problems',
  notChecked: 'Not checked:',
  'not-read-yet': 'not loaded',
  'no-right': 'no permission',
  'read-failed': 'loading failed',
  'not-in-this-version': 'not supported by this PVE version',
  crashed: 'error in the rule',
  looked: 'rules checked',
}
export type CliStrings = Readonly<Record<keyof typeof en, string>>

/** The CLI's own strings, as opposed to those of the rules. */
export const cliStrings: Readonly<Record<Locale, CliStrings>> = {
  en,
  'zh-CN': {
    critical: '严重',
    warning: '警告',
    notice: '提示',
    fix: '解决方法',
    follows: '相关问题',
    notChecked: '未检查：',
    'not-read-yet': '未加载',
    'no-right': '没有权限',
    'read-failed': '加载失败',
    'not-in-this-version': '该 PVE 版本不支持',
    crashed: '规则出错',
    looked: '已检查规则',
  },
}
