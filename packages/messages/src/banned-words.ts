import type { Locale } from './index.ts'

/**
 * Words that must not appear in strings, each with its replacement. Everything has one name on every page: the one in
 * PVE's interface.
 */
const banned: Readonly<Record<Locale, readonly (readonly [RegExp, string])[]>> = {
  en: [
    [/^(it|its)\b/i, 'the name of the subject, or nothing'],
    [/\bprocessors?\b/i, 'CPU'],
    [/\bfolders?\b/i, 'directory'],
    [/\bhigh availability\b/i, 'HA'],
    [/\bswitch(ed|es)? (it |them )?(on|off)\b/i, 'enable, disable, start or stop'],
    [/\b(ask|look|try) again\b/i, 'retry or refresh'],
    [/\b(tak(e|en|es)|took) (it |them )?(back|away)\b/i, 'undo or remove'],
    [/\bg(i|a)ve(n|s)? up\b/i, 'abort'],
    [/\b(mend(s|ed)?|put in order)\b/i, 'fix'],
    [/\brescued?\b/i, 'force stop'],
    [/\bfindings?\b/i, 'problem'],
    [/\b(this|the|a) run\b(?! state)/i, 'change'],
    [/\breading (account|token)\b/i, 'Steward’s account, API token'],
    [/\brights\b/i, 'permissions'],
    [/\bghosts?\b/i, 'removed node'],
    [/\b(helper|machines)\b/i, 'guest agent, guest or node'],
    [/\b(somebody|nobody|whoever)\b/i, 'the user'],
    [/\b(hears?|heard|listens?|believes?|wants?|stands? still|at work on)\b/i, 'what the software does'],
    [/\b(may go|who votes|half-made|pull(ing)? the plug)\b/i, 'the words of PVE'],
    [/\bthere is no such\b/i, '… not found'],
  ],
  'zh-CN': [
    [/^它/, '对象的名称'],
    [/机器(?!类型)/, '节点、客户机或主机'],
    [/(?<!没)有人|主人/, '用户、持有者'],
    [/处理器/, 'CPU'],
    [/高可用/, 'HA'],
    [/客户机代理/, 'Guest Agent'],
    [/法定票数/, '仲裁'],
    [/撤回|放弃/, '撤销、中止'],
    [/读取(账户|账号|令牌)/, 'Steward 的账户、API 令牌'],
    [/命令行/, 'Shell'],
    [/(?<!登录)票据/, '登录会话'],
    [/(?<!配置)方案/, '执行计划'],
    [/不得而知|说不准|多半/, '未知、可能原因'],
    [/没有应答|听到/, '离线、无响应'],
    [/启动顺序/, '引导顺序'],
    [/存储池/, 'ZFS 池、精简池'],
  ],
}

/** Lists the banned words in a string, each with its replacement. */
export const findBannedWords = (locale: Locale, text: string): string[] =>
  banned[locale].flatMap(([word, instead]) => {
    const [found] = word.exec(text) ?? []
    return found === undefined ? [] : [`“${found}”: ${instead}`]
  })
