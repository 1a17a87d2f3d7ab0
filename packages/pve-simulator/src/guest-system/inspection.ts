import { networkCardsOf } from '../guests/network-cards.ts'
import { currentAddresses, hasNoNetwork, isInOwnSubnet, lacksNat, prefixOf } from '../symptoms/network.ts'
import { optionOf } from '../symptoms/option.ts'
import { bootDiskBytes, isRunning, maxMemory, type Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { attachmentSections } from './attachments.ts'
import { containersOf } from './docker/containers.ts'
import { composeSections } from './docker/reports.ts'
import { fact, section, socketOf, usualServices } from './reports.ts'
import { brokenNames } from './state.ts'

/** The report of the verb `inspect`, without its first and last line. */
export const inspectionReport = (world: World, guest: Guest, target: string | undefined): string =>
  guest.system.recordsNothing
    ? ''
    : networkSections(world, guest, target) +
      serviceSections(world, guest) +
      composeSections(world, guest) +
      usageSections(guest) +
      cloudInitSection(guest) +
      attachmentSections(world, guest)

const vpnDevice = 'tailscale0'
const word = (isTrue: boolean) => (isTrue ? 'yes' : 'no')
const isSix = (address: string) => address.includes(':')
const hasCloudInit = ({ config }: Guest) => Object.values(config).some((line) => /[:-]cloudinit\b/.test(String(line)))

function cardsOf(world: World, guest: Guest) {
  return networkCardsOf(guest.config).map(([key, line]) => {
    const index = Number(key.slice(3))
    const settings = guest.type === 'lxc' ? line : guest.config[`ipconfig${index}`]
    const fixed = ['ip', 'ip6'].flatMap((name) => optionOf(settings, name)?.match(/.+\/\d+/) ?? [])
    const current = index === 0 ? currentAddresses(world, guest) : []
    const leased = current.filter((address) => !fixed.some((other) => other.startsWith(`${address}/`)))
    const lease = fixed.every(isSix) && leased.find((address) => !isSix(address) && !address.startsWith('169.254.'))
    return {
      name: optionOf(line, 'name') ?? (guest.config.ipconfig0 === undefined ? `ens${18 + index}` : `eth${index}`),
      mac: /(?:[\da-f]{2}:){5}[\da-f]{2}/i.exec(String(line))?.[0].toLowerCase(),
      isConnected: optionOf(line, 'link_down') !== '1',
      addresses: [...fixed, ...leased.map((address) => `${address}/${prefixOf(address)}`)],
      gateways: [lease ? lease.replace(/\d+$/, '1') : optionOf(settings, 'gw'), optionOf(settings, 'gw6')].flatMap(
        (gateway) => gateway ?? [],
      ),
    }
  })
}

function nameserversOf(world: World, guest: Guest): readonly string[] {
  const inherited = world.nodes.get(guest.node)?.description.dns?.['dns1'] ?? '192.168.1.1'
  return guest.system.nameservers ?? String(guest.config.nameserver ?? inherited).split(/[ ,;]+/)
}

/** Machines outside the world answer, unless the guest's description says otherwise. */
function answers(world: World, guest: Guest, host: string): boolean {
  if (guest.system.silentHosts?.includes(host)) return false
  if (host.startsWith('127.') || host === '::1')
    return guest.system.services?.some(({ port, failed }) => port === 53 && !failed) ?? false
  if (lacksNat(world, guest) && !isInOwnSubnet(world, guest, host)) return false
  const owners = [...world.guests.values()].filter(({ addresses }) => addresses.includes(host))
  const isUp = owners.length === 0 || owners.some((owner) => isRunning(owner) && !hasNoNetwork(world, owner))
  return isUp && !hasNoNetwork(world, guest)
}

function networkSections(world: World, guest: Guest, target: string | undefined): string {
  const cards = cardsOf(world, guest)
  const routes = cards.flatMap(({ name, gateways }) => gateways.map((gateway) => ({ name, gateway })))
  const nameservers = nameserversOf(world, guest)
  const takesVpn = (host: string) => guest.faults.vpnRoute && isInOwnSubnet(world, guest, host)
  const reaches = (host: string) => !takesVpn(host) && answers(world, guest, host)
  const internet = (host: string) => {
    if (/[a-z]/i.test(host) && !nameservers.some(reaches)) return 'name-not-found'
    return routes.some(({ gateway }) => answers(world, guest, gateway)) && reaches(host) ? 'connected' : 'unreachable'
  }
  const routeLines = (six: boolean) =>
    routes.flatMap(({ name, gateway }) => (isSix(gateway) === six ? `default via ${gateway} dev ${name}` : []))
  const links = cards.map(
    ({ name, mac, isConnected }, at) =>
      `${at + 2}: ${name}: <${isConnected ? 'UP,LOWER_UP' : 'NO-CARRIER,UP'}> link/ether ${mac}`,
  )
  if (guest.faults.vpnRoute) links.push(`${cards.length + 2}: ${vpnDevice}: <UP,LOWER_UP> link/none`)
  const addresses = cards.flatMap((card, at) =>
    card.addresses.map((address) => `${at + 2}: ${card.name} inet${isSix(address) ? 6 : ''} ${address} scope global`),
  )
  return [
    section('nameservers', nameservers),
    section('links', links),
    section('addresses', addresses),
    section('routes', routeLines(false)),
    section('routes-six', routeLines(true)),
    section('probes', [
      ...routes.map(({ name, gateway }) => `gateway ${gateway} ${name} ${word(answers(world, guest, gateway))}`),
      ...nameservers.map((server) => `nameserver ${server} ${word(reaches(server))}`),
      ...nameservers.map((server) => `route ${server} ${takesVpn(server) ? vpnDevice : (cards[0]?.name ?? 'lo')}`),
      ...(target === undefined ? [] : [`internet ${internet(target.replace(/:\d+$/, ''))}`]),
    ]),
  ].join('')
}

function serviceSections(world: World, guest: Guest): string {
  const broken = brokenNames(guest, 'crash')
  const services: NonNullable<Guest['system']['services']> = guest.system.services ?? usualServices
  const failed = services.filter((service) => service.failed || broken.includes(service.name))
  const killed = guest.faults.outOfMemory?.service
  const ports = services
    .filter((service) => !failed.includes(service) && service.name !== killed)
    .flatMap(({ port, loopbackOnly }) => (port ? socketOf(port, loopbackOnly ? '0100007F' : undefined) : []))
  for (const { service, status } of containersOf(world, guest))
    if (service.port && status) ports.push(socketOf(service.port))
  const units = failed.map(
    ({ name, signal }) => `ExecMainCode=${signal ? 2 : 1}\nExecMainStatus=${signal ?? 1}\nId=${name}.service\n`,
  )
  if (killed) units.push(`Result=oom-kill\nExecMainCode=2\nExecMainStatus=9\nId=${killed}.service\n`)
  const errors = failed.map(({ name, error = `${name}: cannot open database` }) => `${name}.service ${error}`)
  return section('ports', ports) + section('failed-units', units) + section('errors', errors)
}

const blocks = (bytes: number) => Math.max(0, Math.floor(bytes / 4096))

function usageSections(guest: Guest): string {
  const size = bootDiskBytes(guest)
  const rows = guest.fsinfo ?? [{ mountpoint: '/', 'total-bytes': size, 'used-bytes': size * guest.diskUsed }]
  // ext4 reserves 5 % for the node's root, which PVE's figure counts as free.
  const usable = String(guest.config.rootfs).includes('vm-') ? 0.95 : 1
  const fileSystems = rows.map((row) => {
    const total = Number(row['total-bytes'])
    return `4096 ${blocks(total)} ${blocks(total * usable - Number(row['used-bytes']))} 500000 400000 ${String(row['mountpoint'])}`
  })
  const totalKib = Math.floor(maxMemory(guest) / 1024)
  const availableKib = Math.floor(totalKib * (1 - guest.memoryUse * (1 - (guest.system.cacheShare ?? 0.4))))
  return (
    section('file-systems', fileSystems) +
    section('memory', [`MemTotal: ${totalKib} kB`, `MemAvailable: ${availableKib} kB`])
  )
}

function cloudInitSection(guest: Guest): string {
  const result = guest.files.get('/run/cloud-init/result.json')
  if (result === undefined && !hasCloudInit(guest)) return fact('cloud-init', 'absent')
  return section('cloud-init-result', [result ?? '{"v1": {"errors": []}}'])
}
