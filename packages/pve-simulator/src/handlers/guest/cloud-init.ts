import { requireWritableConfig, withFlock } from '../../guests/files.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { hash, seededHex } from '../../sim/random.ts'
import type { Guest } from '../../world/guest.ts'
import { pendingRows } from './config-qemu.ts'

const cloudKeys = /^(?:ciuser|cipassword|citype|ciupgrade|cicustom|sshkeys|nameserver|searchdomain|ipconfig\d+)$/

function cloudInit(call: ApiCall): Record<string, unknown>[] {
  // Addresses are listed only if they are pending.
  const isListed = (row: Record<string, unknown>): boolean =>
    !String(row.key).startsWith('ipconfig') || row.pending !== undefined
  return pendingRows(call.qemu()).filter((row) => cloudKeys.test(String(row.key)) && isListed(row))
}

async function regenerate(call: ApiCall): Promise<null> {
  const guest = call.qemu()
  await withFlock(call.world, guest, () => {
    requireWritableConfig(call.world, guest)
    // Pending changes are now on the drive.
    for (const [key, value] of Object.entries(guest.pending)) {
      if (!cloudKeys.test(key)) continue
      guest.config[key] = value
      delete guest.pending[key]
    }
    call.world.touch()
  })
  return null
}

function dump(call: ApiCall): string {
  const guest = call.qemu()
  const kind = call.needed('type')
  if (kind === 'user') return userData(call, guest)
  if (kind === 'meta') return `instance-id: ${seededHex(hash(userData(call, guest) + networkData(guest)), 40)}\n`
  return networkData(guest)
}

/**
 * The stored password is shown only to users who may change it (qemu-server: src/PVE/QemuServer/Cloudinit.pm). Unlike
 * PVE, the simulator does not hash it, so that tests see what has arrived.
 */
function userData(call: ApiCall, guest: Guest): string {
  const { ciuser, cipassword, sshkeys, ciupgrade, searchdomain } = guest.config
  const name = String(guest.config.name ?? `VM${guest.vmid}`)
  const fqdn = name.includes('.') || searchdomain === undefined ? name : `${name}.${searchdomain}`
  const shown = call.may(`/vms/${guest.vmid}`, 'VM.Config.Cloudinit') ? cipassword : '**********'
  const keys =
    sshkeys === undefined
      ? []
      : decodeURIComponent(String(sshkeys))
          .split('\n')
          .filter((line) => line !== '')
  return [
    '#cloud-config',
    `hostname: ${name.split('.')[0] ?? name}`,
    'manage_etc_hosts: true',
    `fqdn: ${fqdn}`,
    ...(ciuser === undefined ? [] : [`user: ${ciuser}`]),
    ...(cipassword === undefined ? [] : [`password: ${shown}`]),
    ...(keys.length === 0 ? [] : ['ssh_authorized_keys:', ...keys.map((key) => `  - ${key}`)]),
    'chpasswd:',
    '  expire: False',
    'users:',
    '  - default',
    ...(Number(ciupgrade ?? 1) === 1 ? ['package_upgrade: true'] : []),
    '',
  ].join('\n')
}

function networkData(guest: Guest): string {
  const lines = ['version: 1', 'config:']
  for (const [key, value] of Object.entries(guest.config)) {
    const index = /^ipconfig(\d+)$/.exec(key)?.[1]
    if (index === undefined) continue
    const mac = /([0-9A-F]{2}(?::[0-9A-F]{2}){5})/i.exec(String(guest.config[`net${index}`] ?? ''))?.[1] ?? ''
    lines.push(
      '    - type: physical',
      `      name: eth${index}`,
      `      mac_address: '${mac.toLowerCase()}'`,
      '      subnets:',
      ...subnet(String(value)),
    )
  }
  const dns = String(guest.config.nameserver ?? '127.0.0.1').split(/\s+/)
  lines.push(
    '    - type: nameserver',
    '      address:',
    ...dns.map((address) => `      - '${address}'`),
    '      search:',
    `      - '${String(guest.config.searchdomain ?? 'home.arpa')}'`,
    '',
  )
  return lines.join('\n')
}

function subnet(value: string): string[] {
  const ip = /(?:^|,)ip=([^,]+)/.exec(value)?.[1]
  const gateway = /gw=([^,]+)/.exec(value)?.[1]
  if (ip === undefined || ip === 'dhcp') return gateway === undefined ? ['      - type: dhcp4'] : []
  const [address = '', bits = '24'] = ip.split('/')
  const mask = [0, 1, 2, 3].map((part) => 256 - 2 ** (8 - Math.min(8, Math.max(0, Number(bits) - part * 8))))
  const lines = ['      - type: static', `        address: '${address}'`, `        netmask: '${mask.join('.')}'`]
  return gateway === undefined ? lines : [...lines, `        gateway: '${gateway}'`]
}

export const cloudInitHandlers: Handlers = {
  'GET /nodes/{node}/qemu/{vmid}/cloudinit': cloudInit,
  'PUT /nodes/{node}/qemu/{vmid}/cloudinit': regenerate,
  'GET /nodes/{node}/qemu/{vmid}/cloudinit/dump': dump,
}
