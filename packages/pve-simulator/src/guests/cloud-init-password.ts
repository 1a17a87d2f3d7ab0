import { hash, seededHex } from '../sim/random.ts'
import type { Config, Guest } from '../world/guest.ts'

/** A changed password is stored as a hash, unless it is one or the guest runs Windows (qemu-server: update_vm_api). */
export function withHashedPassword({ config, seed }: Guest, set: Config): Config {
  const password = set.cipassword?.toString()
  if (password === undefined || /^\$\w+\$/.test(password) || String(config.ostype).startsWith('w')) return set
  return { ...set, cipassword: `$5$${seededHex(seed, 8)}$${seededHex(hash(password), 43)}` }
}
