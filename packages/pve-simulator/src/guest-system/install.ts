import type { GuestPackageDescription } from '../world/description-system.ts'
import { isRunning, type Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { lockWords, planDigest, resultReport } from './reports.ts'
import type { Installation } from './state.ts'

const lockWaitSec = 600
const lockRetrySec = 5
const agentAwaySec = 10

/** Starts the detached installation of the update script, once for each ID. */
export function startInstallation(world: World, guest: Guest, id: string, digest: string): void {
  if (guest.system.installations[id]) return
  const boot = guest.startedAt
  let installation: Installation = { boot, digest, log: [] }
  const save = (change: Partial<Installation>) => {
    installation = { ...installation, ...change }
    guest.system = { ...guest.system, installations: { ...guest.system.installations, [id]: installation } }
  }
  const log = (...lines: string[]) => save({ log: [...installation.log, ...lines] })
  const end = (state: Parameters<typeof resultReport>[1]) => save({ result: resultReport(guest, state) })
  /** The installation dies with the guest. */
  const later = (seconds: number, run: () => void) =>
    world.scheduler.after(seconds, () => {
      if (isRunning(guest) && guest.startedAt === boot) run()
    })

  function begin(waitedSec: number): void {
    if (guest.system.locked) {
      if (waitedSec === 0) log('Waiting for another process that holds the lock of the package manager.', lockWords)
      if (waitedSec >= lockWaitSec) end('locked')
      else later(lockRetrySec, () => begin(waitedSec + lockRetrySec))
    } else if (takeOverUnfinished(guest, digest) || planDigest(guest) === digest) install()
    else {
      log('The waiting updates are no longer the ones that were counted.')
      end('changed')
    }
  }

  function install(): void {
    world.guestInstallations.set(guest.vmid, (world.guestInstallations.get(guest.vmid) ?? 0) + 1)
    const { packages = [], removals = [], installSeconds = 20, installFails } = guest.system
    save({ isUnpacking: true })
    log('Reading package lists...', 'Calculating upgrade...', ...removals.map((name) => `Removing ${name} ...`))
    for (const [index, pkg] of packages.entries())
      later((installSeconds * (index + 1)) / (packages.length + 1), () => {
        log(`Unpacking ${pkg.name} (${pkg.to})${pkg.from ? ` over (${pkg.from})` : ''} ...`)
        if (installFails && index === packages.length - 1)
          return log(`dpkg: error processing package ${pkg.name} (--configure):`)
        log(`Setting up ${pkg.name} (${pkg.to}) ...`)
        setUpPackage(world, guest, pkg)
      })
    later(installSeconds, () => {
      if (installFails) log('E: Sub-process /usr/bin/dpkg returned an error code (1)')
      guest.system = { ...guest.system, ...(installFails ? { refresh: 'interrupted' } : { removals: [] }) }
      end(installFails ? 'failed' : 'succeeded')
    })
  }

  save({})
  later(Math.min(1, guest.system.installSeconds ?? 1), () => begin(0))
}

/** Repairs what an interrupted installation with this digest has left. Returns whether there was one. */
function takeOverUnfinished(guest: Guest, digest: string): boolean {
  const { installations } = guest.system
  const found = Object.entries(installations).find(
    ([, earlier]) =>
      earlier.digest === digest && earlier.isUnpacking && !earlier.result && earlier.boot !== guest.startedAt,
  )
  if (!found) return false
  const [id, earlier] = found
  guest.system = { ...guest.system, installations: { ...installations, [id]: { ...earlier, isUnpacking: false } } }
  return true
}

function setUpPackage(world: World, guest: Guest, pkg: GuestPackageDescription): void {
  const { system, startedAt } = guest
  const broken =
    pkg.breaks === undefined
      ? []
      : [{ name: pkg.breaks, by: pkg.breaksBy ?? 'crash', ...(pkg.healedByRestart && { boot: startedAt }) }]
  guest.system = {
    ...system,
    packages: (system.packages ?? []).filter(({ name }) => name !== pkg.name),
    broken: [...system.broken, ...broken],
    ...(pkg.isLoadedLibrary && { libraryReplacedIn: startedAt }),
    rebootWantedIn: pkg.needsReboot ? startedAt : system.rebootWantedIn,
  }
  if (!pkg.restartsAgent) return
  guest.execs.clear()
  guest.agentAwayUntil = world.now() + world.scheduler.span(agentAwaySec)
}
