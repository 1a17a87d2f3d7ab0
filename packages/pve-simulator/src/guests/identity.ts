import { hash, seededHex } from '../sim/random.ts'

interface Booting {
  readonly vmid: number
  readonly startedAt: number
  readonly files: Map<string, string>
}

/** The files that identify an operating system installation. A copied disk has identical ones. */
const identity = ['/etc/machine-id', '/etc/ssh/ssh_host_ed25519_key.pub', '/var/lib/cloud/data/instance-id'] as const

const made = (file: string, of: string): string => {
  const text = seededHex(hash(`${file} ${of}`), 32)
  return file.endsWith('.pub') ? `ssh-ed25519 AAAA${text} root@guest\n` : `${text}\n`
}

/** Simulates a guest's boot, which creates missing identity files and empties /run. */
export function simulateGuestBoot({ files, vmid, startedAt }: Booting): void {
  for (const file of files.keys()) if (file.startsWith('/run/')) files.delete(file)
  for (const file of identity) if (!files.get(file)) files.set(file, made(file, `${vmid} ${startedAt}`))
}
