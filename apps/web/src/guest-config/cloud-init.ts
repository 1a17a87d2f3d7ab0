import { isEnabled, numbered, parseDisks, parseProperty } from '@steward/pve-format'
import type { T } from '../messages/index.ts'
import type { Config, ConfigLine } from './line.ts'
import { joined } from './line.ts'

const single = ['ciuser', 'cipassword', 'sshkeys', 'nameserver', 'searchdomain', 'citype', 'cicustom', 'ciupgrade']

/** The settings that a VM gets from its cloud-init drive. */
export const cloudInitKeys = (config: Config): string[] => [
  ...single.filter((key) => config[key] !== undefined),
  ...numbered(config, /^ipconfig\d+$/),
]

export const hasCloudInit = (config: Config): boolean => parseDisks(config).some(({ role }) => role === 'cloudinit')

/** Null for a guest without a cloud-init drive: nothing of this reaches it. */
export function describeCloudInit(config: Config, vmid: string, t: T): ConfigLine[] | null {
  if (!hasCloudInit(config)) return null
  const { name = `VM${vmid}`, ciuser, searchdomain, nameserver, cicustom } = config
  const lines: ConfigLine[] = []
  const add = (label: string, value: string, keys: readonly string[]) =>
    lines.push({
      id: keys.join(' '),
      label,
      value,
      raw: keys.flatMap((key) => (config[key] === undefined ? [] : [`${key}: ${config[key]}`])).join(' · '),
    })
  // PVE uses the part before the first dot (docs/pve-behaviour.md §10.3).
  const [host = name] = name.split('.')
  const full = name.includes('.') || !searchdomain ? name : `${name}.${searchdomain}`
  add(t('guest:ciHost'), full === host ? host : `${host} (${full})`, ['name', 'searchdomain'])
  add(t('guest:ciUser'), ciuser ?? t('guest:ciImageUser'), ['ciuser'])
  const count = (config['sshkeys'] ?? '').split(/%0A|\n/i).filter((key) => key.trim() !== '').length
  const access = [
    count > 0 ? t('guest:ciKeys', { count }) : null,
    config['cipassword'] === undefined ? null : t('guest:ciPassword'),
  ]
  add(t('guest:ciAccess'), joined(access, t) || t('guest:ciNoAccess'), ['sshkeys', 'cipassword'])
  for (const key of numbered(config, /^net\d+$/)) {
    const from = key.replace('net', 'ipconfig')
    add(key, config[from] === undefined ? t('guest:ciNoNetwork') : addressesIn(config[from], t), [from])
  }
  add(t('guest:dns'), nameserver ?? t('guest:ciHostDns'), ['nameserver'])
  add(t('guest:ciUpgrade'), t(isEnabled(config, 'ciupgrade') ? 'guest:ciUpgrades' : 'guest:ciNoUpgrade'), ['ciupgrade'])
  for (const [part, volume] of Object.entries(parseProperty(cicustom ?? '').options))
    add(t('guest:ciCustom'), t(part === 'vendor' ? 'guest:ciAdds' : 'guest:ciReplaces', { part, volume }), ['cicustom'])
  return lines
}

function addressesIn(text: string, t: T): string {
  const { ip, gw, ip6, gw6 } = parseProperty(text).options
  const said = [ip, ip6].flatMap((address, at) => {
    const gateway = [gw, gw6][at]
    if (address === undefined) return []
    const shown = address === 'dhcp' ? 'DHCP' : address
    return [gateway === undefined ? shown : t('guest:ciGateway', { address: shown, gateway })]
  })
  return said.length === 0 ? 'DHCP' : said.join(t('comma'))
}
