import type { Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'

/** The guest commands whose effects are simulated. All others do nothing. */
const effects: readonly { line: RegExp; run: (files: Map<string, string>, given: string) => void }[] = [
  { line: /\btruncate -s 0 (\S+?);?(?:\s|$)/g, run: (files, file) => void files.set(file, '') },
  {
    line: /\brm -f ([^;|&\n]+)/g,
    run(files, given) {
      for (const pattern of given.trim().split(/\s+/))
        for (const file of files.keys())
          if (pattern.endsWith('*') ? file.startsWith(pattern.slice(0, -1)) : file === pattern) files.delete(file)
    },
  },
  {
    line: /\b(cloud-init clean)\b/g,
    run(files) {
      for (const file of files.keys()) if (file.startsWith('/var/lib/cloud/')) files.delete(file)
    },
  },
]

const installSec = 4

/**
 * Runs a script sent through the guest agent. A package installation ends a few seconds later, and fails for packages
 * named `no-such-…`.
 */
export function runScriptInGuest(world: World, guest: Guest, script: string): void {
  const install = /\bapt-get [^\n]*\binstall -y ([^\n]+)/.exec(script)?.[1]
  if (install === undefined) {
    for (const { line, run } of effects) for (const [, given = ''] of script.matchAll(line)) run(guest.files, given)
    return
  }
  const end = /\bmv \S+ (\/run\/\S+)/.exec(script)?.[1]
  const unknown = install.split(/\s+/).find((name) => name.startsWith('no-such'))
  const { startedAt } = guest
  world.scheduler.after(installSec, () => {
    if (end === undefined || guest.startedAt !== startedAt) return
    const output = unknown === undefined ? '0\nSetting up' : `100\nE: Unable to locate package ${unknown}`
    guest.files.set(end, `${((world.now() - startedAt) / 1000).toFixed(2)} 0.00\n${output}\n`)
  })
}
