import { isIP } from 'node:net'
import type { FirewallEntry, FirewallFile } from './file.ts'
import { macroNames } from './macros.ts'

/** The error for an alias or IP set that none of the files has, or for a text that is no address. */
export function addressError(text: string, files: readonly FirewallFile[]): string | undefined {
  const [, plus, name] = /^(\+?)(?:dc\/|guest\/)?([a-z][\w-]+)$/i.exec(text) ?? []
  if (name === undefined)
    return text.split(/[,-]/).every((item) => isIP(item.replace(/\/\d+$/, '')))
      ? undefined
      : `invalid IP address: ${text}`
  if (plus) return files.some(({ ipset }) => Object.hasOwn(ipset, name)) ? undefined : `no such ipset '${name}'`
  const exists = files.some(({ aliases }) =>
    aliases.some((alias) => String(alias.name).toLowerCase() === name.toLowerCase()),
  )
  return exists ? undefined : `no such alias '${text}'`
}

/** PVE makes the same checks when it saves a rule and when it reads one. It never looks for a security group. */
export function ruleErrors(
  rule: FirewallEntry,
  files: readonly FirewallFile[],
  isGuest: boolean,
): Record<string, string> | undefined {
  const { type, action, macro, source, dest, proto, dport, sport, iface } = rule
  const errors = Object.entries({
    type: isGuest && type === 'forward' && "invalid rule type 'forward'",
    action: type !== 'group' && !/^(ACCEPT|DROP|REJECT)$/.test(String(action)) && `unknown action '${action}'`,
    macro:
      macro &&
      !macroNames.some((name) => name.toLowerCase() === String(macro).toLowerCase()) &&
      `unknown macro '${macro}'`,
    source: source && addressError(String(source), files),
    dest: dest && addressError(String(dest), files),
    proto: (dport ?? sport) && !proto && `missing property - '${dport ? 'dport' : 'sport'}' requires this property`,
    dport:
      dport &&
      !String(dport)
        .split(',')
        .every((port) => /^(\d+(:\d+)?|[a-z][\w-]*)$/.test(port)) &&
      `invalid port '${dport}'`,
    iface: isGuest && iface && !/^net\d+$/.test(String(iface)) && 'value does not match the regex pattern',
  }).flatMap(([key, error]) => (error ? [[key, error] as const] : []))
  return errors.length === 0 ? undefined : Object.fromEntries(errors)
}
