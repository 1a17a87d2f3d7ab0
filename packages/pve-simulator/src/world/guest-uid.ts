import { createHash } from 'node:crypto'
import type { Config, Guest } from './guest.ts'
import { isSince } from './pve-versions.ts'
import type { World } from './world.ts'

/** What identifies a guest since PVE 9.3, in its `meta` line (pve-guest-common: src/PVE/GuestIdentity.pm). */
export interface Registration {
  readonly uid: string
  /** When the guest got its uid in this cluster, in milliseconds. */
  readonly rtime: number
}

const membersOf = (meta: Config[string] | undefined): string[] => (meta ? String(meta).split(',') : [])

export function registrationOf({ meta }: Config): Registration | undefined {
  const [uid, rtime] = ['uid=', 'rtime='].map((key) =>
    membersOf(meta)
      .find((member) => member.startsWith(key))
      ?.slice(key.length),
  )
  return uid === undefined ? undefined : { uid, rtime: Number(rtime ?? 0) }
}

/** Replaces the registration in a configuration, and keeps the other members of `meta`. */
export function withRegistration(config: Config, registration: Registration | undefined): Config {
  if (!registration) return config
  const others = membersOf(config.meta).filter((member) => !/^(?:uid|rtime)=/.test(member))
  return { ...config, meta: [...others, `rtime=${registration.rtime}`, `uid=${registration.uid}`].toSorted().join() }
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz234567'

/** Undefined before PVE 9.3. The uid is the same in every run of a world whose clock is held. */
export function newRegistration(world: World, vmid: number, rtime = Math.floor(world.now())): Registration | undefined {
  if (!isSince('9.3', world)) return undefined
  const bytes = createHash('sha1').update(`${vmid} ${rtime} ${world.configVersion}`).digest()
  return { uid: Array.from(bytes, (byte) => alphabet[byte % alphabet.length]).join(''), rtime }
}

/** A guest from before PVE 9.3 gets its uid with the first write of its configuration. */
export function registerOnWrite(world: World, guest: Guest): void {
  if (!registrationOf(guest.config)) guest.config = withRegistration(guest.config, newRegistration(world, guest.vmid))
}

/** A described guest was made by the simulated version, unless its description decides about `meta`. */
export function registerDescribed(world: World, guest: Guest): void {
  const ctime = 1_760_000_000 + guest.vmid
  const registration = newRegistration(world, guest.vmid, ctime * 1000)
  if (!registration) return
  for (const { config } of [guest, ...guest.snapshots])
    config.meta = withRegistration({ meta: `ctime=${ctime}`, ...config }, registration).meta ?? ''
}
