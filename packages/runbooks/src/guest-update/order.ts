import type { GuestKind, GuestUpdateEstimate, GuestUpdateSettings } from '@steward/contracts'
import type { StoredCount } from '../pve-reader.ts'

/** Updates load the storage, and each one that runs when another breaks can break too. */
export const updatesAtOnce = 2
/** How long everything must work without a gap before a check passes. */
export const holdSec = 60

/** How long the snapshot or backup stays: long enough to notice a fault that the check has missed. */
export const keepDays = 2

export type QueuedGuest = { vmid: number; isCritical: boolean; isOwn: boolean }

/** Steward's own guest comes after the router and the DNS server, because it has to see them work again. */
const rankOf = ({ isCritical, isOwn }: QueuedGuest): number => (isOwn ? 2 : Number(isCritical))
export const compareUpdateOrder = (a: QueuedGuest, b: QueuedGuest): number => rankOf(a) - rankOf(b) || a.vmid - b.vmid

const infrastructure =
  /pi-?hole|adguard|technitium|unbound|dnsmasq|(?:^|[^a-z])(?:dns|dhcp|router|gateway|firewall|openwrt|vyos)(?![a-z])/i
/** Only a suggestion for the form. */
export const looksCritical = (name: string): boolean => infrastructure.test(name)

const rebootPackage = /^(?:linux-(?:image|generic|virtual|lts)|linux$|kernel)/

/** Running processes keep the old version of these until they restart. */
const commonLibrary = /^(?:libc6|glibc|musl|libssl|libcrypto|openssl-libs|libsystemd|zlib)/

/** A rough guess from the number of packages; a slow mirror or disk can take much longer. */
export function estimateUpdate(
  kind: GuestKind,
  { packages, needsReboot }: StoredCount,
  { reboot }: Pick<GuestUpdateSettings, 'reboot'>,
): GuestUpdateEstimate {
  const hasKernel = kind === 'qemu' && packages.some(({ name }) => rebootPackage.test(name))
  const hasLibrary = packages.some(({ name }) => commonLibrary.test(name))
  return {
    saveSec: 30,
    installSec: 20 + 5 * packages.length + (hasKernel ? 60 : 0),
    rebootSec: reboot && (hasKernel || hasLibrary || needsReboot) ? (kind === 'qemu' ? 60 : 15) : 0,
    checkSec: holdSec + 10,
  }
}
