import type { FindingRow } from '@steward/contracts'

const secretForm = /(PVE(?:APIToken|AuthCookie)?[=:]\S+|[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})/gi
const ipv4 = /\b(?:\d{1,3}\.){3}\d{1,3}\b/g
const mac = /\b(?:[0-9A-F]{2}:){5}[0-9A-F]{2}\b/gi
/** Matches IPv6 addresses with "::" or in full, which excludes times of day. */
const ipv6 = /(?<![\w:.])(?=[0-9a-f:]*::|(?:[0-9a-f]{1,4}:){7})[0-9a-f:]{2,39}(?:%\w+)?(?![\w:])/gi
const account = /[\w.+-]+@[A-Za-z][\w.-]*(?:![\w.-]+)?/g
const hostName = /(?<![\w./@-])(?:[a-z0-9-]+\.)+[a-z]{2,}(?![\w-])/gi
/** Names that look like hosts but need no masking: file names, LXC's settings and well-known public hosts. */
const noSecret =
  /\.(?:pem|conf|cfg|list|sources|service|log|key|crt|iso|img|raw|qcow2|gz|zst|vma|tar|lock)$|^lxc\.(?:idmap|(?:mount|cap|hook|apparmor)\.\w+|cgroup2?\.\w+\.\w+)$|(?:^|\.)(?:proxmox\.com|debian\.org)$/i

/**
 * Makes a text safe to post in a forum. A name is always replaced by the same placeholder, so that the text still makes
 * sense: name-1, node-2, user-3.
 */
export function createMask(rows: readonly FindingRow[]): (text: string) => string {
  const names = new Map<string, string>()
  const standIn = (kind: string, name: string) => {
    const held = names.get(name) ?? `${kind}-${names.size + 1}`
    names.set(name, held)
    return held
  }
  const add = (kind: string, text: string) => {
    for (const name of text.split(/[\s,/:]+/)) if (name.length > 1 && /[a-z]/i.test(name)) standIn(kind, name)
  }
  for (const { subject, params } of rows) {
    if (subject.kind === 'node') add('node', subject.id.split('/')[0] ?? '')
    if (subject.kind === 'storage') add('name', subject.id)
    for (const [key, value] of Object.entries(params))
      if (typeof value === 'string' && /name|node|guest|storage|user|host|inside|outside|absent|target/i.test(key))
        add(key, value)
  }
  const longestFirst = [...names].toSorted(([a], [b]) => b.length - a.length)
  return (text) => {
    let masked = text
      .replace(secretForm, '[secret]')
      .replace(mac, 'AA:BB:CC:DD:EE:FF')
      .replace(ipv4, '192.0.2.1')
      .replace(ipv6, '2001:db8::1')
      .replace(account, (found) => standIn('user', found))
      .replace(hostName, (found) => (noSecret.test(found) ? found : standIn('host', found)))
    for (const [name, stand] of longestFirst) masked = replaceWord(masked, name, stand)
    return masked
  }
}

/** Removes a finding's free-text values, which may contain anything. */
export const withoutFreeText = (row: FindingRow): FindingRow => ({
  ...row,
  // Their addresses have user names in an encoding that the mask does not see.
  ...(row.repairs && { repairs: [] }),
  snooze: row.snooze && { ...row.snooze, reason: '[text]', by: '[user]' },
  onPurpose: row.onPurpose && { ...row.onPurpose, reason: '[text]', by: '[user]' },
  evidence: row.evidence.map((item) =>
    /comment|description|notes?$/i.test(item.what) ? { ...item, value: '[text]' } : item,
  ),
})

function replaceWord(text: string, word: string, stand: string): string {
  const isPart = (sign: string | undefined) => sign !== undefined && /[A-Za-z0-9]/.test(sign)
  const pieces = text.split(word)
  return pieces.reduce((made, piece, index) => {
    const whole = !isPart(pieces[index - 1]?.at(-1)) && !isPart(piece[0])
    return `${made}${whole ? stand : word}${piece}`
  })
}
