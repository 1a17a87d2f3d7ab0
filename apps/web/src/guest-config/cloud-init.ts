import { type ConfigValues, isSettingEnabled, sortedNumberedKeys, parseDisks, parseProperty } from '@steward/pve-format'
import type { T } from '../messages/index.ts'
import { addSystemDrive } from './disk-rows.ts'
import { joinPhrases, type RowGroup, type RowSource, type SettingRow } from './row.ts'

export const hasCloudInit = (config: ConfigValues): boolean =>
  parseDisks(config).some(({ role }) => role === 'cloudinit')

/** Without a cloud-init drive, none of these settings reaches the VM. */
export function cloudInitGroup(source: RowSource): RowGroup {
  const { t, guest, config } = source
  const none: SettingRow = {
    id: 'cloud-init',
    label: t('guestSettings:drive'),
    value: t('guestSettings:none'),
    keys: [],
    edits: guest.template ? [] : [addSystemDrive(t, 'cloudinit', 'cloud-init')],
  }
  return {
    id: 'cloud-init',
    label: t('guestSettings:cloud-init'),
    rows: hasCloudInit(config) ? rowsOf(source) : [none],
  }
}

function rowsOf({ t, guest, config }: RowSource): SettingRow[] {
  const { name = `VM${guest.vmid}`, ciuser, searchdomain, nameserver, cicustom } = config
  const row = (id: string, label: string, value: string, keys: string[], fields?: string[]): SettingRow => ({
    id,
    label,
    value,
    keys,
    edits: fields
      ? [{ id, verb: t('guestSettings:edit'), runbook: 'guest-cloudinit-settings', fields, mayWait: true }]
      : [],
  })
  // PVE uses the part before the first dot (docs/dev/pve-behaviour.md §10.3).
  const [host = name] = name.split('.')
  const full = name.includes('.') || !searchdomain ? name : `${name}.${searchdomain}`
  const count = (config['sshkeys'] ?? '').split(/%0A|\n/i).filter((key) => key.trim() !== '').length
  const access = joinPhrases(
    [count > 0 && t('guest:ciKeys', { count }), 'cipassword' in config && t('guest:ciPassword')],
    t,
  )
  const cards = sortedNumberedKeys(config, /^net\d+$/).map((card) => {
    const key = card.replace('net', 'ipconfig')
    const value = config[key] === undefined ? t('guest:ciNoNetwork') : addressesIn(config[key], t)
    const shown = row(key, card, value, [key], ['ip', 'gateway'])
    // The fields read the line of the first card.
    const ofCard = { given: { nic: card }, lines: { ipconfig0: config[key] ?? '' } }
    return { ...shown, edits: shown.edits.map((edit) => ({ ...edit, ...ofCard })) }
  })
  const custom = Object.entries(parseProperty(cicustom ?? '').options).map(([part, volume]) => {
    const value = t(part === 'vendor' ? 'guest:ciAdds' : 'guest:ciReplaces', { part, volume })
    return row(`cicustom-${part}`, t('guest:ciCustom'), value, ['cicustom'])
  })
  const upgrade = t(isSettingEnabled(config, 'ciupgrade') ? 'guest:ciUpgrades' : 'guest:ciNoUpgrade')
  return [
    row('ci-host', t('guest:ciHost'), full === host ? host : `${host} (${full})`, ['searchdomain'], ['searchdomain']),
    row('cloud-init', t('guest:ciUser'), ciuser ?? t('guest:ciImageUser'), ['ciuser'], ['user']),
    row(
      'ci-access',
      t('guest:ciAccess'),
      access || t('guest:ciNoAccess'),
      ['sshkeys', 'cipassword'],
      ['keys', 'password'],
    ),
    ...cards,
    row('ci-dns', t('guestSettings:dns'), nameserver ?? t('guest:ciHostDns'), ['nameserver'], ['nameserver']),
    row('ci-upgrade', t('guest:ciUpgrade'), upgrade, ['ciupgrade'], ['upgrade']),
    ...(custom.length > 0 ? custom : [row('cicustom', t('guest:ciCustom'), t('guestSettings:none'), ['cicustom'])]).map(
      (shown): SettingRow => ({
        ...shown,
        edits: [
          {
            id: shown.id,
            verb: t('guestSettings:edit'),
            runbook: 'guest-cloudinit-custom',
            opensPlan: true,
            opensForm: true,
          },
        ],
      }),
    ),
  ]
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
