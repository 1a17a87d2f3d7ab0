import type { Board, TileAction, TileComplaint } from '@steward/contracts'

/** The board's strings, written for household members who know nothing about PVE. */
const en = {
  works: 'Works',
  'cared-for': 'Being worked on',
  off: 'Turned off',
  broken: 'Does not work',
  unknown: 'Cannot tell',
  allWell: 'Everything works',
  oneOff: (name: string) => `${name} is turned off. Everything else works.`,
  manyOff: (count: number) => `${count} things are turned off. Everything else works.`,
  oneBroken: (name: string) => `${name} does not work`,
  manyBroken: (count: number) => `${count} things do not work`,
  careHead: (name: string) => `${name} is being worked on`,
  unknownHead: 'Cannot tell whether everything works',
  since: (when: string) => `since ${when}`,
  asOf: (when: string) => `as of ${when}`,
  backup: (days: number) => `Safety copy made ${days < 1 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`}`,
  until: (when: string) => `until ${when}`,
  maintained: 'Somebody is working on the computers behind this board. Some things may stop for a while.',
  sending: 'One moment…',
  outOfReach: 'Cannot be started from here right now',
  offline: 'No connection',
  nothing: 'Nothing on this board yet',
  pairTitle: 'Connect this screen',
  pairLead: 'In Steward, open Boards and enter this code:',
  pairAgain: 'This screen was removed in Steward, or Steward’s data was restored to an earlier state.',
  pairScan: 'Or scan it with a phone that is signed in to Steward',
  locked: 'This screen is locked',
  lockedWhy: 'Somebody else has used its key. Remove it in Steward and connect it again.',
  reconnect: 'Connect again',
  embedGone: 'This address shows no board any more',
  actions: { start: 'Start', restart: 'Restart', shutdown: 'Turn off' } satisfies Record<TileAction, string>,
  doing: {
    start: 'Starting, about a minute',
    restart: 'Restarting, about two minutes',
    shutdown: 'Turning off, up to three minutes',
  } satisfies Record<TileAction, string>,
  doingHead: {
    start: (name: string) => `${name} is starting, about a minute`,
    restart: (name: string) => `${name} is restarting, about two minutes`,
    shutdown: (name: string) => `${name} is being turned off`,
  } satisfies Record<TileAction, (name: string) => string>,
  failed: {
    start: 'Could not be started',
    restart: 'Could not be restarted',
    shutdown: 'Could not be turned off',
  } satisfies Record<TileAction, string>,
  openTile: (name: string) => `${name}: what can be done`,
  ifBroken: (help: string) => `If it does not work: ${help}`,
  invite: 'Something wrong? Press its name.',
  whatIsWrong: 'Report what is wrong',
  complaints: { slow: 'Slow', broken: 'Does not work' } satisfies Record<TileComplaint, string>,
  reported: {
    slow: (when: string) => `Reported as slow at ${when}`,
    broken: (when: string) => `Reported as not working at ${when}`,
  },
  reportedHead: (name: string) => `${name} has been reported`,
  sent: 'Message sent',
  notSent: 'No message has gone out yet',
  serverBusy: 'The server is busy with other work. A restart will not help.',
  fixed: (when: string) => `Fixed at ${when}`,
  tooMany: 'Too many reports from this screen. Try again in an hour.',
  close: 'Close',
  pin: 'PIN',
  digitBack: 'Delete last digit',
  wrongPin: (left: number) => (left === 1 ? 'Wrong PIN, 1 try left' : `Wrong PIN, ${left} tries left`),
  pinLocked: (when: string) => `Too many wrong PINs. Try again after ${when}.`,
  paused: 'Not possible during maintenance. Try again later.',
  notNow: 'This is not possible now',
  noAnswer: 'No connection. Try again.',
}
export type BoardStrings = typeof en

const zhCN: BoardStrings = {
  works: '正常',
  'cared-for': '正在处理',
  off: '已关闭',
  broken: '无法使用',
  unknown: '状态未知',
  allWell: '一切正常',
  oneOff: (name: string) => `${name}已关闭，其他一切正常`,
  manyOff: (count: number) => `${count} 项已关闭，其他一切正常`,
  oneBroken: (name) => `${name}无法使用`,
  manyBroken: (count) => `${count} 项无法使用`,
  careHead: (name) => `正在处理${name}`,
  unknownHead: '无法确定是否一切正常',
  since: (when) => `自 ${when} 起`,
  asOf: (when) => `更新于 ${when}`,
  backup: (days) => `数据备份：${days < 1 ? '今天' : days === 1 ? '昨天' : `${days} 天前`}`,
  until: (when) => `至 ${when}`,
  maintained: '有人正在维护家里的服务器，部分服务可能会暂时中断。',
  sending: '请稍候…',
  outOfReach: '暂时无法从这里启动',
  offline: '没有连接',
  nothing: '这个看板还没有内容',
  pairTitle: '连接此屏幕',
  pairLead: '在 Steward 中打开“看板”，输入此代码：',
  pairAgain: '此屏幕已在 Steward 中被移除，或 Steward 的数据已还原到较早的状态。',
  pairScan: '或用已登录 Steward 的手机扫描',
  locked: '此屏幕已锁定',
  lockedWhy: '其他人使用了它的密钥。请在 Steward 中将其移除，然后重新连接。',
  reconnect: '重新连接',
  embedGone: '此地址已失效',
  actions: { start: '启动', restart: '重启', shutdown: '关闭' },
  doing: { start: '正在启动，约 1 分钟', restart: '正在重启，约 2 分钟', shutdown: '正在关闭，最多 3 分钟' },
  doingHead: {
    start: (name) => `${name}正在启动，约 1 分钟`,
    restart: (name) => `${name}正在重启，约 2 分钟`,
    shutdown: (name) => `正在关闭${name}`,
  },
  failed: { start: '未能启动', restart: '未能重启', shutdown: '未能关闭' },
  openTile: (name) => `${name}：可用操作`,
  ifBroken: (help) => `如果无法使用：${help}`,
  invite: '有问题？点一下名称。',
  whatIsWrong: '报告遇到的问题',
  complaints: { slow: '很慢', broken: '无法使用' },
  reported: { slow: (when) => `${when} 已报告很慢`, broken: (when) => `${when} 已报告无法使用` },
  reportedHead: (name) => `已报告${name}的问题`,
  sent: '消息已发送',
  notSent: '消息尚未发出',
  serverBusy: '服务器正忙于其他工作，重启没有帮助。',
  fixed: (when) => `已于 ${when} 修复`,
  tooMany: '此屏幕报告次数过多，请一小时后再试。',
  close: '关闭窗口',
  pin: 'PIN',
  digitBack: '删除最后一位',
  wrongPin: (left) => `PIN 错误，还可尝试 ${left} 次`,
  pinLocked: (when) => `PIN 错误次数过多，请在 ${when} 后重试。`,
  paused: '维护期间无法操作，请稍后再试。',
  notNow: '现在无法执行此操作',
  noAnswer: '没有连接，请重试。',
}

export const boardStringsFor = (locale: Board['locale']): BoardStrings => (locale === 'zh-CN' ? zhCN : en)

const dayMs = 86_400_000
export const daysAgo = (date: Date): number =>
  Math.round((new Date().setHours(0, 0, 0, 0) - new Date(date).setHours(0, 0, 0, 0)) / dayMs)

/** Formats a time: only the clock for today, with the weekday for nearby days, and otherwise with the date. */
export function formatBoardTime(at: number, locale: Board['locale']): string {
  const date = new Date(at * 1000)
  const days = daysAgo(date)
  const format: Intl.DateTimeFormatOptions = { hour: 'numeric', minute: '2-digit' }
  if (days === 0) return date.toLocaleString(locale, format)
  const isNear = Math.abs(days) < 7
  return date.toLocaleString(locale, isNear ? { weekday: 'long', ...format } : { day: 'numeric', month: 'long' })
}
