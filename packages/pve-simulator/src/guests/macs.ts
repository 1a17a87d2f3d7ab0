import { hash, seededUuid } from '../sim/random.ts'
import type { Config } from '../world/guest.ts'

/** At each write, PVE gives a MAC address to cards without one. */
export function withGeneratedMacs(config: Config, vmid: number): Config {
  return Object.fromEntries(
    Object.entries(config).map(([key, value]) => {
      const text = String(value)
      if (!/^net\d+$/.test(key) || /[0-9A-F]{2}(?::[0-9A-F]{2}){5}/i.test(text)) return [key, value]
      const mac = macOf(vmid, key)
      const model = /^(?:model=)?(virtio|e1000e?|rtl8139|vmxnet3)(?=,|$)/.exec(text)?.[1]
      return [key, model === undefined ? `${text},hwaddr=${mac}` : text.replace(/^(?:model=)?[^,]*/, `${model}=${mac}`)]
    }),
  )
}

function macOf(vmid: number, key: string): string {
  const tail = seededUuid(hash(key === 'net0' ? `mac ${vmid}` : `mac ${vmid} ${key}`)).toUpperCase()
  return `BC:24:11:${tail.slice(0, 2)}:${tail.slice(2, 4)}:${tail.slice(4, 6)}`
}

/** Gives a restored guest new addresses and ids (qemu-server: src/PVE/QemuServer.pm, restore_update_config_line). */
export function withNewIdentity(config: Config, vmid: number): Config {
  const bare = Object.entries(config).map(([key, value]): [string, Config[string]] => {
    const text = String(value)
    if (key === 'smbios1') return [key, text.replace(/uuid=[^,]*/, `uuid=${seededUuid(hash(`uuid ${vmid}`))}`)]
    if (!/^net\d+$/.test(key)) return [key, value]
    return [key, text.replace(/,hwaddr=[^,]*/, '').replace(/=(?:[0-9A-F]{2}:){5}[0-9A-F]{2}/i, '')]
  })
  return withGeneratedMacs(Object.fromEntries(bare), vmid)
}
